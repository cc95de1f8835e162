package onsite.systemdesign.conversation;

import static onsite.systemdesign.Facts.ceiling;
import static onsite.systemdesign.Facts.fact;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignEvent.Talk;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignTranscript;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DesignRepliesTest {
    private static final String SMALL = """
        components:
          web: {kind: service, machines: 1, calls: [links]}
          links: {kind: database, machines: 1}
        """;

    private static Talk nudge(String words) {
        return new Talk(
                "Hmm.",
                false,
                List.of(),
                Reply.of(Move.SPEAK, words).withHelp(Reply.NUDGE).by("tiny"),
                "");
    }

    private static Candidate withReference(Candidate candidate) {
        return candidate
                .prepares()
                .draws(ReferenceDesign.of(
                                candidate.now().interview(), candidate.now().scale())
                        .text());
    }

    @Test
    void aCheckOfAnOverloadedDrawingNamesThePart() {
        Candidate candidate = new Candidate("url-shortener").prepares().draws(SMALL);
        assertThat(candidate.talks("I'd put the links in one table.")).startsWith("Okay.");
        assertThat(candidate.talks("Do you see anything wrong?")).contains("is the bottleneck. What would you change?");
    }

    @Test
    void afterAFailedFaultTheFixIsAHint() {
        var failure = new SimulationOutcome(1, 100, 0.5, 9, 99, "db", 200, Map.of(), List.of(), List.of(), 1, 0);
        var run = new DesignEvent.Run("billing-run", failure, "", Map.of());
        String fix = "workers of their own";

        Candidate candidate = withReference(new Candidate("payment-processing")).does(run);
        assertThat(candidate.heard()).contains("what would you change?").doesNotContain(fix);
        assertThat(candidate.talks("I'm stuck.")).isEqualTo("Would you like a hint?");
        assertThat(candidate.talks("Yes, please.")).contains(fix);
        assertThat(candidate.does(new DesignEvent.Withdraw()).now().transcript().help())
                .singleElement()
                .matches(DesignTranscript.Help::counts);
    }

    @Test
    void theFirstNudgeIsFreeAndThreeHintsRuleOutAYes() {
        Candidate candidate = new Candidate("url-shortener").draws(SMALL);
        assertThat(ceiling(DesignMeasurement.of(
                        candidate.does(nudge("Look at the reads.")).now())))
                .isEmpty();
        assertThat(ceiling(DesignMeasurement.of(
                        candidate.does(nudge("Look at the writes.")).now())))
                .contains(Grade.YES);
        assertThat(ceiling(DesignMeasurement.of(
                        candidate.does(nudge("Look at the cache.")).now())))
                .contains(Grade.YES);

        DesignMeasurement third =
                DesignMeasurement.of(candidate.does(nudge("Look at the keys.")).now());
        assertThat(ceiling(third)).contains(Grade.NO);
        assertThat(fact(third, "Hints").value()).isEqualTo("3");
    }

    @Test
    void aModelSeesNoLaterFaultAndNoLaterAnswer() {
        DesignSession now =
                new Candidate("url-shortener").prepares().draws(SMALL).now();
        String request = DesignTurns.request(now, "Hello").text();
        assertThat(now.interview().deepDives())
                .allSatisfy(dive -> assertThat(request).doesNotContain(dive.strong()))
                .filteredOn(dive -> dive.event().isPresent())
                .allSatisfy(dive -> assertThat(request).doesNotContain(dive.ask()));
    }

    @Test
    void eachDeepDiveGetsAnotherFollowUp() {
        Candidate candidate = withReference(new Candidate("news-feed")).goes(DesignPhase.DEEP_DIVE);
        List<String> questions = new ArrayList<>();
        for (String dive : List.of("dead-cache", "celebrity", "growth", "retries")) {
            candidate.does(failed(dive));
            questions.add(candidate.talks("I'd add more machines to the database."));
            questions.add(candidate.talks("Each of them takes a share of the load."));
        }
        assertThat(questions).doesNotHaveDuplicates().allMatch(each -> each.contains("?"));
    }

    private static DesignEvent.Run failed(String dive) {
        var failure = new SimulationOutcome(1, 100, 0.5, 9, 99, "db", 200, Map.of(), List.of(), List.of(), 1, 0);
        return new DesignEvent.Run(dive, failure, "", Map.of());
    }

    @Test
    void whoeverProposesAMergeAtReadTimeLearnsHowToDrawItForFree() {
        Candidate candidate = withReference(new Candidate("news-feed")).does(failed("celebrity"));
        var replies = new DesignReplies(candidate.now(), Duration.ofMinutes(20), Optional.empty());
        assertThat(List.of(
                        "skip fan-out above 100k followers and merge at read time",
                        "Fan-out on read for celebrities.",
                        "Don't push those. When someone opens the feed, we fetch them."))
                .allSatisfy(text ->
                        assertThat(replies.howToDraw(text).map(Reply::help)).contains(0));
        assertThat(List.of("Add more workers.", "Workers pull jobs from the queue.", "I wouldn't merge at read time."))
                .allSatisfy(text -> assertThat(replies.howToDraw(text)).isEmpty());
    }

    @Test
    @Tag("long")
    void theMergeHoldsWhenItsDrawnAsDescribed() {
        String pushes = """
    components:
      feed: {kind: service, machines: 12, calls: [timelines, posts, {to: fanout, for: post, wait: false}]}
      timelines: {kind: cache, machines: 3}
      fanout: {kind: worker, machines: 2, calls: [timelines]}
      posts: {kind: database, machines: 6}
    """;
        String merges = pushes.replace("[timelines, posts", "[timelines, stars, posts") + "  stars: {kind: memory}\n";
        Candidate candidate = new Candidate("news-feed", "").prepares();
        assertThat(candidate.draws(pushes).runs("celebrity", Map.of()).heard()).contains("What went wrong");
        assertThat(candidate.draws(merges).runs("celebrity", Map.of()).heard()).startsWith("It held.");
    }

    @Test
    void tablesOnTheBoardNeedNoReminder() {
        assertThat(isReminded(SMALL)).isTrue();
        assertThat(isReminded(SMALL.replace("kind: database", "kind: database, tables: links by code")))
                .isFalse();
    }

    private static boolean isReminded(String drawing) {
        Candidate candidate = new Candidate("url-shortener").prepares().draws(drawing);
        candidate.does(new DesignEvent.Note("POST /links", "")).goes(DesignPhase.DEEP_DIVE);
        return candidate.now().lines().stream().anyMatch(line -> line.words().contains("haven't covered both"));
    }
}
