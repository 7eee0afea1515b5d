package io.barnabas.console.post;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.console.outgoing.Url;
import io.barnabas.console.web.BadRequestException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostTest {
  @Test
  void addressesAreCheckedAndPasswordsAreNotShown() {
    assertThatThrownBy(() -> new Channel(0, Channel.Kind.EMAIL, "smtp://mail").check())
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining("?to=");
    assertThatThrownBy(() -> new Channel(0, Channel.Kind.SLACK, "file:///etc/passwd").check())
        .isInstanceOf(BadRequestException.class);
    assertThat(
            new Channel(0, Channel.Kind.EMAIL, "smtp://ann:secret@mail:25/?to=a@b.c")
                .withoutPassword()
                .url())
        .isEqualTo("smtp://ann:…@mail:25/?to=a@b.c");
  }

  @Test
  void eachKindOfProgramGetsItsForm() {
    assertThat(new Channel(0, Channel.Kind.DINGTALK, "").bodyOf("x").toString())
        .contains("msgtype=text", "{content=Barnabas: x}");
    assertThat(new Channel(0, Channel.Kind.SLACK, "").bodyOf("x").toString()).isEqualTo("{text=x}");
  }

  @Test
  void aGroupsNameCallsNobodyInSlack() {
    assertThat(new Channel(0, Channel.Kind.SLACK, "").bodyOf("<!channel> & co"))
        .containsEntry("text", "&lt;!channel&gt; &amp; co");
  }

  @Test
  void aSettingListsChannelsWithTheirOptions() {
    List<Channel> channels =
        Channel.parseAll(
            " DingTalk=http://127.0.0.1/r?access_token=t#secret=SEC+1&language=zh\n"
                + "email=smtp://mail.example.org/?to=a@example.org,b@example.org ");
    assertThat(channels).extracting(Channel::id).containsExactly(-1L, -2L);
    Channel robot = channels.getFirst();
    assertThat(robot.secret()).isEqualTo("SEC+1");
    assertThat(robot.isChinese()).isTrue();
    assertThat(robot.target() + robot.target().query())
        .isEqualTo("http://127.0.0.1/r?access_token=t");
    assertThat(robot.withoutPassword().url()).doesNotContain("SEC").endsWith("language=zh");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://127.0.0.1/hunter2?a=b",
        "pager=http://127.0.0.1/hunter2",
        "webhook=http://127.0.0.1/hunter2,slack=http://127.0.0.1/",
        "webhook=http://127.0.0.1/hunter2, slack=http://127.0.0.1/",
        "webhook=http://127.0.0.1/#secret=hunter2",
        "webhook=http://127.0.0.1/hunter2#language=fr",
        "dingtalk=http://127.0.0.1/#sekret=hunter2",
        "webhook=http:///hunter2",
        "webhook=127.0.0.1/hunter2",
        "webhook=http://127.0.0.1/hunter2,http://127.0.0.1/b",
        "email=smtp://ann:hunter2/@mail/?to=a@b.c",
        "email=smtp://ann:hunter2@mail/?to=a@b.c&from=a@b.c%0D%0ARCPT"
      })
  void aBadSettingIsRefusedWithoutItsSecrets(String setting) {
    assertThatThrownBy(() -> Channel.parseAll(setting))
        .isInstanceOf(BadRequestException.class)
        .hasMessageStartingWith("channel 1: ")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aWebhookGetsItsCredentialsAndItsQueryAsTyped() throws IOException {
    List<String> received = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(
              exchange.getRequestURI()
                  + " "
                  + exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    try {
      String url = "HTTP://ann:p@ss@127.0.0.1:" + server.getAddress().getPort();
      Post.test(Channel.parseAll("webhook=" + url + "/a@b/?c=%2F{d}|e,http://f").getFirst());
    } finally {
      server.stop(0);
    }
    assertThat(received).containsExactly("/a@b/?c=%2F%7Bd%7D%7Ce,http://f Basic YW5uOnBAc3M=");
  }

  @Test
  void aMailRelayIsReadAsItIsTyped() {
    Channel mail =
        Channel.parseAll(
                "email=SMTP://ann@example.org:p@ss^@Mail_Relay?To=a@b.c, d@e.f;g@h.i&to=j@k.l")
            .getFirst();
    assertThat(MailAddress.parse(mail.target()))
        .isEqualTo(
            new MailAddress(
                "mail_relay",
                587,
                false,
                "ann@example.org",
                "p@ss^",
                "a@b.c",
                List.of("a@b.c", "d@e.f", "g@h.i", "j@k.l")));
    assertThat(mail.withoutPassword().url())
        .startsWith("SMTP://ann@example.org:…@Mail_Relay?To=a@");
    assertThat(MailAddress.parse(Url.parse("smtps://[::1]/?to=a@b.c", "smtp")))
        .hasToString("::1:465");
  }

  /** The signature is that of {@code openssl dgst -sha256 -hmac} for DingTalk's string to sign. */
  @Test
  void dingTalkRequestsAreSigned() throws IOException {
    assertThat(Webhook.signed("?access_token=t", "SECabc", 1_700_000_000_000L))
        .hasToString(
            "?access_token=t&timestamp=1700000000000&sign=jcUpW0QmtKduN03n4JqQ0PBosVjqnM8gU7fIIvsDmCM%3D");
  }
}
