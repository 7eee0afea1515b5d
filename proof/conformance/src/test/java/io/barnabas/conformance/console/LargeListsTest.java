package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A list page fetches only the rows that it shows. */
class LargeListsTest extends BrowsedBroker {
  private static final int GROUPS = 120;

  @BeforeAll
  void prepare() throws Exception {
    fill("orders", 1, GROUPS);
    logIn("root");
    call("POST", "/api/alerts/thresholds", "{'group':'*','maxLag':1}");
    for (int group = 0; group < GROUPS; group++) {
      commit("team-%03d".formatted(group), "orders", group);
    }
  }

  private String fetched() throws IOException {
    return browser.run(
        "return performance.getEntriesByType('resource').map(it => it.name).join(' ')");
  }

  @Test
  void groupsArePagedFilteredAndSortedByTheServer() throws IOException {
    open("/groups?page=99");
    browser.see("101–120 of 120");
    browser.click("Lag ↓");
    browser.await("//tbody[count(tr) = 50]/tr[1][td = 'team-119']");
    browser.search("TEAM*07");
    browser.await("//tbody[count(tr) = 12]");
    assertThat(call("GET", "/api/groups", "")).startsWith("[").contains("team-000", "team-119");
  }

  @Test
  void aGroupsPageAsksForNoOtherGroup() throws IOException {
    open("/groups/team-007");
    browser.await("//td[. = '113']");
    assertThat(fetched()).contains("/api/groups/team-007").doesNotContainPattern("/api/groups[^/]");
  }

  @Test
  void responsesAreCompressed() throws IOException {
    open("/groups");
    browser.see("team-000");
    assertThat(
            browser.run(
                "const it = performance.getEntriesByType('resource').find(it => it.name.includes('/api/groups')); return Math.floor(it.decodedBodySize / it.encodedBodySize)"))
        .asInt()
        .isGreaterThan(4);
  }

  @Test
  void alertsOfOneKindTakeOneLine() throws IOException {
    open("/");
    browser.patience(40_000);
    browser.see("119 consumer groups are");
    assertThat(browser.run("return document.querySelector('.figures').offsetTop"))
        .asInt()
        .isLessThan(400);
    browser.click("Show all");
    browser.see("1–20 of 119");
  }
}
