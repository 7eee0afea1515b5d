package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The console's forms either do what the user intended or reject the input. */
class FormsTest extends BrowsedBroker {
  @BeforeAll
  void prepare() throws Exception {
    fill("shop.orders", 1, 1);
    var schedule = new NewTopic("later", 1, (short) 1);
    admin
        .createTopics(List.of(schedule.configs(Map.of("schedule.target", "shop.orders"))))
        .all()
        .get();
    logIn("root");
    browser.setTimeZone("Asia/Kathmandu");
  }

  /** A tab or menu link leads to the same page without the filter, and so keeps its fields. */
  @ParameterizedTest
  @CsvSource({
    "/topics/later/scheduled?from=1900000007000, Scheduled, from, 2030-03-17T23:31:47, ''",
    "/topics/later/scheduled?search=a, Scheduled, search, a, ''",
    "/topics/shop.orders?text=a, Messages, search, a, ''",
    "/topics/shop.orders?from=time&at=1900000007000, Messages, at, 2030-03-17T23:31:47,",
    "/topics/shop.orders?from=offset&at=7, Messages, at, 7,",
    "/topics?search=a, Topics, search, a, ''",
    "/groups?trend=STALLED, Consumer groups, trend, STALLED, ''",
    "/audit?kind=CHANGED, Audit log, kind, CHANGED, ''",
    "/sql?query=a, SQL, query, a, kept"
  })
  void aFieldShowsTheFilterOfTheAddress(
      String path, String link, String field, String value, String unfiltered) throws IOException {
    browser.run("localStorage.setItem('barnabas.queries', '[\"kept\"]')");
    open(path);
    browser.awaitValue(field, value);
    browser.click(link);
    browser.awaitValue(field, unfiltered);
    browser.run("history.back()");
    browser.awaitValue(field, value);
  }

  /** The history is a stub, since a real one takes a week. */
  @Test
  void theLagChartLabelsLocalDaysAndHoursAndLeavesGapsEmpty() throws Exception {
    commit("charted", "shop.orders", 0);
    open("/groups");
    browser.run(
        """
        Date.now = () => Date.parse('2020-03-17T00:20+05:45');
        const times = [144, 120, 48, 0.01].map((hours) => Date.now() / 1000 - hours * 3600);
        const real = fetch;
        fetch = (url, options) => real(url, options).then(async (response) => {
          if (!url.includes('/history')) return response;
          const first = times.findIndex((it) => it * 1000 >= new URL(url).searchParams.get('since'));
          return Response.json({ times: times.slice(first), messages: [5, 77, 9, 1].slice(first),
            gaps: (await response.json()).gaps && (first ? [] : [2]) });
        });
        const canvas = CanvasRenderingContext2D.prototype;
        canvas.clearRect = () => document.body.dataset.labels = '|';
        canvas.fillText = (label) => document.body.dataset.labels += label + '|';
        """);
    browser.click("charted");
    browser.await("//body[contains(@data-labels, '|23:55|Mar 17|00:05|')]");
    browser.choose("range", "24");
    browser.await("//body[contains(@data-labels, '|20:00|22:00|Mar 17|')]");
    browser.choose("range", "168");
    browser.await("//body[contains(@data-labels, '|Mar 11|Mar 12|')]");
    hoverOverDay(2);
    browser.await("//*[@class = 'legend'][contains(., 'Mar 12 00:20')][.//td = '77']");
    hoverOverDay(3.5);
    browser.await("//*[@class = 'legend'][contains(., 'Mar 13 1')][.//td = '–']");
  }

  private void hoverOverDay(double day) throws IOException {
    browser.run(
        """
        const plot = document.querySelector('.u-over');
        const { left, top, width } = plot.getBoundingClientRect();
        plot.dispatchEvent(new MouseEvent('mousemove', { clientX: left + width * %s / 7, clientY: top + 20 }));
        """
            .formatted(day));
  }

  @Test
  void addingAUserWhoExistsIsRefusedAndOffersToEdit() throws IOException {
    call("POST", "/api/users/dev", "{'role':'DEVELOPER','password':'her own password'}");
    assertThat(call("POST", "/api/users/dev?create=true", "{'role':'GUEST'}"))
        .contains("exists already");
    open("/users");
    browser.click("Add user");
    browser.type("password", "another password");
    browser.type("name", "user:dev ");
    browser.see("The user dev exists already");
    browser.await("//dialog//button[. = 'Save'][@disabled]");
    browser.click("Edit this user");
    browser.submit("Save");
    assertThat(call("GET", "/api/users/dev", "")).contains("DEVELOPER");
    assertThat(call("GET", "/api/audit?rows=1&kind=CHANGED&search=give", ""))
        .contains("DEVELOPER")
        .doesNotContain("password");
  }

  @Test
  void aQuotaTakesUnits() throws Exception {
    open("/quotas");
    browser.click("Add quota");
    browser.type("user", "User:ann");
    browser.type("producer_byte_rate", "10 MB");
    browser.see("not set → 10.0 MB/s");
    browser.submit("Save");
    assertThat(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
        .isEqualTo(
            Map.of(
                new ClientQuotaEntity(Map.of("user", "ann")), Map.of("producer_byte_rate", 1e7)));
  }

  @Test
  void aDenialWithAStarIsAPrefixAndDenies() throws Exception {
    open("/acls");
    browser.click("Create ACL");
    browser.type("principal", "user:alice");
    browser.retype("host", "localhost");
    browser.see("never a host name");
    browser.retype("host", "*");
    browser.type("resourceName", "shop.*");
    browser.choose("permission", "DENY");
    browser.clickOn("//input[@name = 'READ']");
    browser.see("Existing matches: 1 (shop.orders)");
    browser.submit("Create");
    logIn("alice", "READ TOPIC *");
    String read = call("GET", "/api/topics/shop.orders/messages", "");
    logIn("root");
    assertThat(read).contains("lacks the permission READ");
  }

  @Test
  void noTypedCharacterIsDropped() throws IOException {
    open("/topics");
    browser.click("Create topic");
    browser.type("name", "my topic");
    browser.type("partitions", "1k");
    browser.see("“1k” is not a whole number");
    assertThat(browser.run("return document.querySelector('[name=name]').value"))
        .isEqualTo("my topic");
    browser.await("//dialog//button[. = 'Create'][@disabled]");
  }

  @Test
  void aResetThatShortensTheRetentionSaysWhatItDeletes() throws IOException {
    call("POST", "/api/topics/shop.orders/settings", "{'values':{'retention.ms':'-1'}}");
    open("/topics/shop.orders/settings");
    browser.clickOn("//button[@aria-label = 'Edit retention.ms']");
    browser.clickOn("//input[@name = 'reset']");
    browser.see("Records older than 7 d will be deleted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          byteRateOf('１．５ MiB/s')          | 1572864
          byteRateOf('10,000')                | 10000
          byteRateOf('10 Mbps')               | refused
          byteRateOf('10 Mb/s')               | refused
          byteRateOf('1,5 MB')                | refused
          secondsOf('5 min')                  | 300
          secondsOf('90')                     | 90
          wholeOf(' 1,234,567 ')              | 1234567
          wholeOf('1.000')                    | refused
          wholeOf('9007199254740993')         | refused
          principalOf('alice')                | "User:alice"
          principalOf('User:USER： alice ')   | "User:alice"
          principalOf('*')                    | "User:*"
          principalOf('CN=a b, OU=c')         | "User:CN=a b,OU=c"
          principalOf('User:alice User:bob')  | refused
          principalOf('User alice')           | "User:alice"
          principalOf('"User=alice"')         | "User:alice"
          principalOf('cn=alice, ou=x')       | "User:CN=alice,OU=x"
          principalOf('/CN=alice/O=x')        | refused
          patternOf('GROUP', 'ok, slow')      | refused
          patternOf('GROUP', 'bill-[0-9]+')   | refused
          patternOf('GROUP', 'bill-.*')       | refused
          propertiesOf('a=b,\\\\\\n  c')          | {"a":"b,c"}
          propertiesOf('a=b\\\\\\\\.c')       | {"a":"b\\\\.c"}
          principalOf('Usr:alice')            | refused
          principalOf('User:svc-*')           | refused
          principalOf('alice, bob')           | refused
          hostOf('::1')                       | "0:0:0:0:0:0:0:1"
          hostOf('[2001:DB8::0A]')            | "2001:db8:0:0:0:0:0:a"
          hostOf('::ffff:10.0.0.1')           | "10.0.0.1"
          hostOf('/10.0.0.01')                | "10.0.0.1"
          hostOf('10.0.0.0/8')                | "10.0.0.0/8"
          hostOf('10.0.*')                    | refused
          hostOf('10.0.0.1:9092')             | refused
          hostOf('0.0.0.0')                   | refused
          patternOf('TOPIC', '*', true)       | {"name":"*","prefixed":false}
          patternOf('GROUP', 'a b*')          | {"name":"a b","prefixed":true}
          patternOf('GROUP', '*.dlq')         | refused
          patternOf('TOPIC', '.*')            | refused
          patternOf('TOPIC', 'orders,wages')  | refused
          brokersOf('[1, 2，3]')              | [1,2,3]
          brokersOf('1-3')                    | refused
          """)
  void aTextGetsItsMeaningOrIsRefused(String call, String meaning) throws IOException {
    assertThat(
            browser.run(
                "return import('/typed.js').then(it => JSON.stringify(it.%s)).catch(e => e.name === 'Error' ? 'refused' : e.message)"
                    .formatted(call)))
        .isEqualTo(meaning);
  }

  @Test
  void aFormatThatContradictsTheTopicSendsNothing() throws Exception {
    fill("numbers", 1, 3);
    for (String format : List.of("auto", "string", "integer", "hex")) {
      assertThat(call("POST", "/api/topics/numbers/messages?keyFormat=" + format, "{'key':'42'}"))
          .contains("nothing was sent", "Long or Double");
    }
    fill("typed", 1, 0);
    call(
        "POST",
        "/api/subjects/typed-value/versions",
        "{'type':'PROTOBUF','schema':'message A {}'}");
    assertThat(call("POST", "/api/topics/typed/messages?valueFormat=json", "{'value':'{}'}"))
        .contains("nothing was sent", "have a schema");
    assertThat(call("GET", "/api/sql?query=select sum(key) from numbers", "")).contains("[[3]]");
  }

  @Test
  void enterInAFieldNeverAppliesAPreview() throws IOException {
    open("/topics/shop.orders/partitions");
    browser.click("Change replication factor…");
    browser.type("factor", "\n");
    browser.see("Preview only");
    browser.type("factor", "\n");
    assertThat(call("GET", "/api/audit?rows=9&search=reassign", "")).doesNotContain("shop.orders");
    browser.see("Preview only");
  }
}
