package io.barnabas.schema.decode;

import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaText;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The identifier by which a record refers to its schema. */
public sealed interface SchemaId {
  Optional<SchemaText> textIn(SchemaCatalog catalog) throws IOException;

  List<String> subjectsIn(SchemaCatalog catalog) throws IOException;

  /** Binds a numeric id to the record's subject, which determines the id's context. */
  default SchemaId under(String subject) {
    return this instanceof Numeric(int id) ? new UnderSubject(id, subject) : this;
  }

  /** A numeric id, and the subject that determines its context. */
  record UnderSubject(int id, String subject) implements SchemaId {
    @Override
    public Optional<SchemaText> textIn(SchemaCatalog catalog) throws IOException {
      return catalog.byId(id, subject);
    }

    @Override
    public List<String> subjectsIn(SchemaCatalog catalog) throws IOException {
      return catalog.subjectsOf(id, subject);
    }

    @Override
    public String toString() {
      return Integer.toString(id);
    }
  }

  record Numeric(int id) implements SchemaId {
    @Override
    public Optional<SchemaText> textIn(SchemaCatalog catalog) throws IOException {
      return catalog.byId(id);
    }

    @Override
    public List<String> subjectsIn(SchemaCatalog catalog) throws IOException {
      return catalog.subjectsOf(id);
    }

    @Override
    public String toString() {
      return Integer.toString(id);
    }
  }

  record Guid(UUID guid) implements SchemaId {
    @Override
    public Optional<SchemaText> textIn(SchemaCatalog catalog) throws IOException {
      return catalog.byGuid(guid.toString());
    }

    @Override
    public List<String> subjectsIn(SchemaCatalog catalog) throws IOException {
      return catalog.subjectsOfGuid(guid.toString());
    }

    @Override
    public String toString() {
      return guid.toString();
    }
  }
}
