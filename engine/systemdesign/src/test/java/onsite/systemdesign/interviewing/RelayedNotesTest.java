package onsite.systemdesign.interviewing;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.systemdesign.Board;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.RouteStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayedNotesTest {
    private final Candidate candidate = new Candidate("url-shortener")
            .draws(Board.of("API > DB", "Log").text())
            .says("The API takes the link, and we log it. I'd run twenty-four servers, and wait 2 seconds at most.");

    @ParameterizedTest
    @CsvSource({
        "DB, we save it, true",
        "Log, we log it, true",
        "Log, we keep a trail, false",
        "Ledger, takes the link, false"
    })
    void aRouteNeedsAQuoteOrAnArrowForEachStep(String to, String quote, boolean isKept) {
        RelayedNotes notes = candidate.relayed("""
                {'routes': {'create': [{'from': 'Clients', 'to': 'api'}, {'from': 'API', 'to': '%s', 'writes': true, 'quote': '%s'}]}}""".formatted(to, quote));
        assertThat(notes.events()).hasSize(isKept ? 1 : 0);
        assertThat(notes.dropped()).hasSize(isKept ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({
        "machines, API, 24, run twenty-four servers, true",
        "machines, API, 4, run twenty-four servers, false",
        "machines, API, 24, run two dozen servers, false",
        "machines, API, 24, '', false",
        "timeout, DB, 2 s, wait 2 seconds, true",
        "on-failure, DB, panic, wait 2 seconds, false",
        "color, DB, red, wait 2 seconds, false"
    })
    void aSettingNeedsAQuoteAndASizeHasToBeInIt(String name, String to, String value, String quote, boolean isKept) {
        RelayedNotes notes = candidate.relayed(
                "{'settings': [{'name': '%s', 'from': 'API', 'to': '%s', 'value': '%s', 'quote': '%s'}]}"
                        .formatted(name, to, value, quote));
        assertThat(notes.events()).hasSize(isKept ? 1 : 0);
        assertThat(notes.dropped()).hasSize(isKept ? 0 : 1);
    }

    @Test
    void laterNotesAddToEarlierOnesAndAllStayAssumed() {
        candidate.isRelayed("""
                        {'routes': {'create': [{'from': 'API', 'to': 'DB', 'writes': true}, {'from': 'API', 'to': 'Log', 'writes': true, 'quote': 'we log it'}]},
                         'settings': [{'name': 'timeout', 'from': 'API', 'to': 'DB', 'value': '2 s', 'quote': 'wait 2 seconds'}]}""").isRelayed("{'routes': {'click': [{'from': 'API', 'to': 'DB', 'reads': true}]}}");

        var assumptions = candidate.now().review().assumptions().orElseThrow();
        assertThat(assumptions.understood().routes().get("create"))
                .extracting(RouteStep::to)
                .contains("Log");
        assertThat(candidate.now().design().quotesFor("create")).containsExactly("we log it");
        assertThat(assumptions.guessedRoutes()).containsExactlyInAnyOrder("click", "create");
        assertThat(assumptions.notes()).extracting(Decision::sentence).containsExactly("API gives up on DB after 2 s.");
    }
}
