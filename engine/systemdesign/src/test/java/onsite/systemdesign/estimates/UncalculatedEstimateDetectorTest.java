package onsite.systemdesign.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.interview.Level;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ScaleRandomizer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Calculations as people write them, and guesses that are dressed up as one.
class UncalculatedEstimateDetectorTest {
    /// @param text with a semicolon for each new line
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
                    url-shortener | links=200000 | requests | 500 | false
                    url-shortener | links=200000 | requests | 7*7*7 | false
                    url-shortener | links=200000 | requests | 444 | false
                    url-shortener | links=200000 | requests | 470/s | true
                    url-shortener | links=200000 | requests | 20M / 100k * 2 | true
                    url-shortener | links=200000 | requests | 230 x 2 | true
                    url-shortener | links=200000 | storage | 200 GB | false
                    url-shortener | links=200000 | storage | 200 GB * 1 | false
                    url-shortener | links=200000 | storage | 7*27 GB | false
                    url-shortener | links=200000 | storage | 100 MB a day * 365 * 5 | true
                    url-shortener | links=200000 | storage | 36 GB/year * 5 years | true
                    url-shortener | links=200000 | storage | 365M * 500B | true
                    url-shortener | links=200000 | codes | 300M | false
                    url-shortener | links=200000 | codes | 200k * 2000 | true
                    url-shortener | links=100000 | requests | 100k * 100 / 100k * 2 | true
                    url-shortener | links=20000 | requests | 20000*101/86400*2 | true
                    video-streaming | people=3000 | requests | 3000*3600*(1/4+1/30)/86400*3 | true
                    video-streaming | people=3000 | requests | 3000*3600/4/86400*3 + 3000*3600/30/86400*3 | true
                    news-feed | people=3000000 | requests | 700*1 | false
                    news-feed | people=3000000 | requests | 100*7 | false
                    news-feed | people=3000000 | requests | 3M*0 + 700 | false
                    news-feed | people=3000000 | requests | 3M + 700 - 3M | false
                    news-feed | people=3000000 | requests | 3M / 3M * 700 | false
                    news-feed | people=3000000 | requests | 700 * 86400 / 86400 | false
                    news-feed | people=3000000 | requests | 3M / 4000 | false
                    news-feed | people=3000000 | requests | 3M / 70 / 70 | false
                    news-feed | people=3000000 | requests | 3M * 0.0002 | false
                    news-feed | people=3000000 | requests | 700 # 3M * 10 / 86400 | false
                    news-feed | people=3000000 | requests | 3M * 10; 700 | false
                    news-feed | people=3000000 | requests | 30M / 86400 * 2 | true
                    news-feed | people=3000000 | requests | 350 * 3 | true
                    news-feed | people=3000000 | requests | 3 * 10^6 * 10 / 10^5 * 3 | true
                    news-feed | people=3000000 | requests | 3 million users × 10/day ÷ 86,400 × 3 | true
                    news-feed | people=3000000 | requests | 3M * 10 / (24 * 60 * 60) * 2.5 | true
                    news-feed | people=3000000 | requests | 3M * 10 * 80% / (8 * 3600) | true
                    news-feed | people=3000000 | requests | 3M * 12 = 36M / 86400 = 417 * 2 = 834 | true
                    news-feed | people=3000000 | requests | users = 3M; reads = users * 10; reads / 86400 * 2 | true
                    news-feed | people=3000000 | requests | 3M * 10 / 86400 * 2.5; ~900 rps | true
                    news-feed | people=3000000 | storage | 700*1 GB | false
                    news-feed | people=3000000 | storage | 600k * 500 bytes * 365 * 5 | true
                    news-feed | people=3000000 | bandwidth | 1042 * 20 KB | true
                    video-streaming | people=2000 | requests | 7*7 | false
                    video-streaming | people=2000 | bandwidth | 33 MB/s * 3 | false
                    video-streaming | people=15000 | requests | 469+63 | true
                    video-streaming | people=15000 | requests | 15000*3600/4/86400*3 | true
                    video-streaming | people=15000 | bandwidth | 469*2MB | true
                    video-streaming | library=1500 | storage | 1500*5GB | true
                    chat-system | people=375000 | storage | 7*777 GB | false
                    chat-system | people=375000 | connections | 77777 | false
                    chat-system | people=62500 | requests | 62500*50/86400*2 | true
                    chat-system | people=62500 | connections | 62500/5 | true
                    ride-hailing | drivers=250 riders=125 | requests | 125+62.5+0.3 | true
                    ride-hailing | drivers=250 riders=125 | memory | 500*100 bytes | true
                    ride-hailing | drivers=250 riders=125 | storage | 250*2*24*365*5*1KB | true
                    distributed-cache | pages=400000 keys=800000 | misses | 139 * 2% | true
                    distributed-cache | pages=400000 keys=800000 | memory | 800k * 1 KB | true
                    """)
    void anEstimateHasToComeFromTheInterviewsNumbers(
            String system, String numbers, String id, String text, boolean derived) {
        var candidate = new Candidate(system, numbers).estimates(id, text.replace("; ", "\n"));
        assertThat(candidate.now().sheet().grades())
                .anyMatch(grade -> grade.written().isPresent());
        assertThat(candidate.now().sheet().groundwork().derived().contains(id)).isEqualTo(derived);
    }

    @Test
    void whatBuildsOnAGuessIsAGuess() {
        var candidate = new Candidate("news-feed", "people=3000000")
                .estimates("feeds", "700")
                .estimates("requests", "feeds * 1.02")
                .estimates("bandwidth", "700 * 20 KB");
        assertThat(candidate.now().sheet().groundwork().derived()).isEmpty();
        candidate.estimates("feeds", "3M * 10 / 86400 * 2");
        assertThat(candidate.now().sheet().groundwork().derived())
                .containsExactlyInAnyOrder("feeds", "requests", "bandwidth");
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("onsite.systemdesign.grading.DesignMeasurementTest#systems")
    void ourOwnCalculationsCountInEveryInterview(String system) {
        ourOwnCalculationsCountWithAnyNumbers(system);
    }

    @ParameterizedTest
    @ValueSource(strings = {"news-feed", "llm-gateway"})
    @Tag("slow")
    void ourOwnCalculationsCountWithAnyNumbers(String system) {
        for (ScaleParameters scale : ScaleRandomizer.all(Candidate.interview(system), Level.JUNIOR)) {
            RequiredEstimates work = new Candidate(system, ScaleRandomizer.text(scale))
                    .prepares()
                    .now()
                    .sheet()
                    .groundwork();
            assertThat(work.counted()).allMatch(work::earns);
        }
    }
}
