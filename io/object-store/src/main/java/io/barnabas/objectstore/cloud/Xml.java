package io.barnabas.objectstore.cloud;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An XML element of a store's response. */
record Xml(Element element) {
  private static final int MAX_BYTES = 8 << 20;

  /** Returns empty if the body is not XML with this root, for example a proxy's error page. */
  static Optional<Xml> parse(InputStream body, String root) throws IOException {
    try {
      var factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      var parser = factory.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler()); // the JDK's default prints to stderr
      Element found =
          parser.parse(new ByteArrayInputStream(body.readNBytes(MAX_BYTES))).getDocumentElement();
      return found.getTagName().equals(root) ? Optional.of(new Xml(found)) : Optional.empty();
    } catch (SAXException | ParserConfigurationException e) {
      return Optional.empty();
    }
  }

  /** The descendant elements with this name. */
  Stream<Xml> all(String name) {
    var found = element.getElementsByTagName(name);
    return IntStream.range(0, found.getLength()).mapToObj(i -> new Xml((Element) found.item(i)));
  }

  /** The text of the first descendant with this name, or empty if there is none. */
  String text(String name) {
    return all(name).findFirst().map(it -> it.element.getTextContent()).orElse("");
  }
}
