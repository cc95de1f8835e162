package onsite.app.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.platform.text.TypedPlaces.Outcome;
import onsite.app.platform.text.TypedPlaces.Place;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every way to write a value, in every form, file and command that takes it. It has to give the
/// same result as the plain way, a question, or a refusal that quotes it. Prints the table.
@Tag("long")
class TypedValuesTest {
    /// Each line has a kind, the plain way, a different value, and the other ways. Those marked `?`
    /// may be asked about or refused, and those marked `!` must be.
    private static final String VALUES = """
            money USD | 185000 | 186000 | $185,000 | 185k | 185 K | 185 000 | 185\u00a0000 | 185\u202f000 | 185'000 | 185000   | USD 185,000.00 | ?$185,000/yr | !185.000 | !$75/hour | !TBD
            money USD | 1200000 | 1300000 | 1.2m | 1,200,000 | 1.200.000 | $1.2 million | 1,2 Mio
            money EUR | EUR 85000 | EUR 86000 | €85.000 | 85.000,00 € | EUR 85,000 | 85k€ | 85 000 euros | !€85.000 USD
            money GBP | GBP 120000 | GBP 121000 | £120k | 120,000 GBP | ?£120,000 p.a. | !£10k/month
            money INR | INR 1200000 | INR 1300000 | ₹12,00,000 | 12 lakh | Rs. 1,200,000 | ?12 LPA
            price | 12.5 | 13.5 | 12,5 | $12.50 | 12.500 | !12,500 | !cheap
            percent | 15 | 16 | 15% | 15 % | ?15,0 | 15 percent | !0.15 | !high
            count | 10000 | 20000 | 10,000 | 10k | 10 000 | 10'000 | !10.000 | !$10,000
            months | 18 | 30 | 18 months | 1.5 years | 1,5 yr | !soon
            date | 2027-03-12 | 2027-03-11 | Mar 12 | 12 March | 12.03.2027 | March 12th, 2027 | Fri, Mar 12 | 2027/03/12 | !03/12/2027 | !120326
            date | 2026-11-10 | 2026-11-11 | tomorrow | Tuesday | in 1 day
            past | 2026-11-03 | 2026-11-04 | Nov 3 | 3.11.2026 | last Tuesday | 6 days ago | !11/03/2026
            time | 14:30 | 15:30 | 14.30 | 2:30pm | 2.30 PM | 14h30 | 1430 | !2:30 | !2:30pm PST
            time | 14:00 | 15:00 | 2pm | 2 p.m. | 14
            duration | 90 min | 80 min | 1h 30 | 1.5 h | 1,5 hours | 1:30 | 90m | !a while
            name | Maya | Mia | Dr. Maya Chen | Chen, Maya | maya chen | Maya Chen <maya@example.com>
            """;

    @Test
    void nothingIsMisreadSilently(@TempDir Path home) throws Exception {
        var clock = new MovedClock();
        clock.setLocal("2026-11-09T12:00");
        List<String> wrong = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        var table = new StringBuilder();
        try (var places = new TypedPlaces(home, clock)) {
            for (String line : VALUES.lines().toList()) {
                List<String> cells = List.of(line.split(" \\| "));
                List<Place> all = places.of(cells.getFirst());
                table.append("\n## %s: %s\n\n| where |".formatted(cells.getFirst(), cells.get(1)));
                List<String> ways = cells.subList(3, cells.size());
                ways.forEach(way -> table.append(" `").append(text(way)).append("` |"));
                table.append("\n|---|").append("---|".repeat(ways.size()));
                counts.merge("ways", ways.size(), Integer::sum);
                for (Place place : all) {
                    Outcome plain = place.enter(cells.get(1));
                    if (!plain.isAccepted() || place.enter(cells.get(2)).equals(plain)) {
                        wrong.add(place.name() + " doesn't show what was entered: " + plain);
                    }
                    table.append("\n| ").append(place.name()).append(" |");
                    for (String way : ways) {
                        Outcome outcome = place.enter(text(way));
                        String verdict = verdict(way, outcome, plain);
                        table.append(' ').append(verdict).append(" |");
                        counts.merge(verdict, 1, Integer::sum);
                        if (verdict.equals("WRONG")) {
                            wrong.add(place.name() + ", " + way + ": " + outcome);
                        }
                    }
                }
                table.append('\n');
            }
        }
        System.out.println("# Typed values\n\n" + counts + "\n" + table);

        assertThat(wrong).isEmpty();
        assertThat(counts.get("ways")).isGreaterThanOrEqualTo(60);
    }

    private static String text(String way) {
        return way.replaceFirst("^[?!]", "");
    }

    private static String verdict(String way, Outcome outcome, Outcome plain) {
        if (outcome.isAccepted()) {
            return outcome.equals(plain) && !way.startsWith("!") ? "same" : "WRONG";
        }
        if (way.equals(text(way)) || !outcome.text().contains(text(way))) {
            return "WRONG";
        }
        return outcome.text().contains("?") ? "asks" : "refuses";
    }
}
