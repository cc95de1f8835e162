package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.TestModels;
import onsite.coach.session.TimedEvent;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import onsite.systemdesign.conversation.DesignMessageMatcher;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignEvent.Begin;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What people really typed in an interview.
class DesignMessageMatcherTest {
    private static final DesignInterviewCatalog ALL = DesignInterviewCatalog.read(TestContent.ALL);
    private static final DesignInterview SHORTENER = named("url-shortener");

    private static DesignInterview named(String slug) {
        return Objects.requireNonNull(ALL.interviews().get(new Slug(slug)));
    }

    private static DesignSession replay(DesignInterview interview, DesignEvent... events) {
        return new DesignSession(
                interview,
                Stream.of(events)
                        .map(event -> new TimedEvent<>(event, Instant.EPOCH))
                        .toList());
    }

    private static String facts(String text, DesignSession session) {
        return String.join(
                " ",
                DesignMessageMatcher.match(TestModels.WORDS_ALONE, text, session)
                        .facts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Before I start: who uses this, and roughly how many links get created per day? | links
                    What's the read to write ratio? | clicks
                    Do links ever expire, or do we keep them forever? | retention
                    Do we need analytics on clicks? | scope
                    Should the codes be hard to guess? | guessing
                    How long should the short code be? | code
                    How big is one link record? I'd guess 500 bytes | size
                    What's the traffic like, is there a peak, does one link go viral? | peak hot
                    How many links a day, and how many clicks per link? | links clicks
                    What's the expected QPS? | links
                    Do users need to log in? | scope
                    Do we need to support deleting links? | retention
                    What happens if the database goes down? | failures
                    Is there an SLA on latency? | latency
                    How many users do we have? | links
                    Are we read heavy or write heavy? | clicks
                    Can I use a CDN? | ''
                    What's our budget? | budget
                    """)
    void questionsInPeoplesOwnWords(String text, String facts) {
        assertThat(facts(text, replay(SHORTENER, Begin.plain(Level.SENIOR, "", ""))))
                .isEqualTo(facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    How many DAUs do we have? | people
                    How many users are there, and how often do they post? | people posts
                    Do we need to rank posts, or is it chronological? | order
                    Are there images and videos in posts? | size
                    Is there a peak in the evening? | peak
                    What p99 and availability do we need? | latency failures
                    What are the latency and availability requirements? | latency failures
                    What p99, uptime and budget do we need? | latency failures budget
                    Is there an SLA on latency? | latency
                    What happens if the database goes down? | failures
                    How many people does a typical user follow? | followers
                    Is it fine if a new post shows up a few seconds late? | freshness
                    What's our budget? | budget
                    """)
    void questionsAboutTheFeed(String text, String facts) {
        var feed = replay(named("news-feed"), Begin.plain(Level.SENIOR, "", ""));
        assertThat(facts(text, feed)).isEqualTo(facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    url-shortener | Should short codes be unguessable? | guessing
                    url-shortener | Can click counts be eventually consistent, or do they need to be exact? | counts
                    url-shortener | Do we need to block malicious or spam URLs? | abuse
                    url-shortener | Are users all in one region or global? | one-region
                    url-shortener | If the same long URL gets submitted twice, should both people get the same short code? | duplicates
                    url-shortener | Is it OK if a click count is a few minutes behind? | counts
                    chat-system | Do we have to store images and videos? | size
                    chat-system | How many users? | people
                    url-shortener | What are the core features we need? Custom aliases, expiry, analytics? | scope alias
                    url-shortener | Can links be edited or deleted? | editing
                    url-shortener | Is eventual consistency acceptable? | counts
                    ride-hailing | How big is a location update? | size
                    ride-hailing | Can a driver be assigned two rides? | assignment
                    ride-hailing | How fast must a match be? | matching
                    video-streaming | How long does a viewer watch per day? | hours
                    video-streaming | What bitrate and resolutions do we serve? | bitrate
                    video-streaming | How long do we keep the data? | retention
                    chat-system | How many messages does an average user send? | messages
                    chat-system | Does the app show if someone is online? | presence
                    chat-system | Can people have several devices, phone and laptop? | devices
                    chat-system | Do we need read receipts? | receipts
                    chat-system | My design has no cache? | ''
                    chat-system | What's our monthly infrastructure budget? | budget
                    rate-limiter | What latency can the limiter add? | latency
                    rate-limiter | Should we fail open if Redis is down? | failures
                    ride-hailing | What's the peak to average ratio? | peak
                    ride-hailing | What availability do we need? | failures
                    search-engine | Do sellers do bulk imports? | imports
                    video-streaming | Is there a latency target? | latency
                    distributed-cache | Can one key get very hot? | popular
                    news-feed | Do we have celebrities with millions of followers? | followers
                    """)
    void questionsAboutAnySystem(String system, String text, String facts) {
        var now = replay(named(system), Begin.plain(Level.SENIOR, "", ""));
        assertThat(facts(text, now)).isEqualTo(facts);
    }

    @Test
    void readReplicasAreNoStandbyCache() {
        DesignSession dive =
                replay(SHORTENER, Begin.plain(Level.SENIOR, "", ""), new DesignEvent.Go(DesignPhase.DEEP_DIVE));
        String text = "All redirects hit the database, 7000/s, and it can only do about 3200/s so most"
                + " fail. I'd add read replicas and coalesce requests.";
        assertThat(DesignMessageMatcher.objection(text, dive)).startsWith("How many connections");
    }

    @Test
    void aCopyOfAllKeysIsNotTakenForNegativeCaching() {
        var dive = replay(named("rate-limiter"), Begin.plain(Level.SENIOR, "components: {}", "unknown-keys"));
        String text = "Keep all 7,500 valid keys and their plans in memory on each limiter, refreshed in"
                + " the background, and reject any key that is not in that copy.";
        assertThat(DesignMessageMatcher.objection(text, dive)).startsWith("How does a new customer");
    }
}
