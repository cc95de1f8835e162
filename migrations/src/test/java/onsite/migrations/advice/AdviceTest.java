package onsite.migrations.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Level;
import onsite.migrations.advice.Timeline.Kind;
import onsite.migrations.json.Json;
import org.junit.jupiter.api.Test;

class AdviceTest {

    /// As format 226 stored it: without a tally, and without a finding about the stakes.
    private static Reading story(String vote) {
        return Json.read(
                Json.parse("""
            {"level": "staff", "vote": %s, "parts": [{
              "answer": {"type": "story", "title": "Your story", "context": "", "notes": {}, "spoken": "", "code": "",
                "conversation": [{"interviewer": "Tell me.", "candidate": "I fixed the cache."}]},
              "followUps": [{"interviewer": "How did it end?", "candidate": "Calls fell."}],
              "reader": {"delivery": "chat", "name": ""},
              "findings": {"event": YES, "own": YES, "principle": YES, "result": YES, "team": YES,
                "org": NO, "value-ownership": YES, "value-frugality": NO}}]}""".formatted(vote)
                        .replace("YES", "{\"yes\": true, \"quote\": \"I fixed\", \"why\": \"\"}")
                        .replace("NO", "{\"yes\": false, \"quote\": \"\", \"why\": \"\"}")),
                Reading.class);
    }

    @Test
    void aCandidatesWordsStayText() {
        var words = new Excerpt(Kind.CANDIDATE, "# <b>a_b</b> [1](#line-1)\n\n    - `x` & *y*\n2. z");

        assertThat(Markdown.of(words).lines())
                .containsExactly(
                        "> **You:** \\# \\<b\\>a\\_b\\</b\\> \\[1\\](\\#line-1)",
                        "> ",
                        "> \\- \\`x\\` \\& \\*y\\*  ",
                        "> 2\\. z");
    }

    @Test
    void codeCantCloseItsFence() {
        assertThat(Markdown.of(new Excerpt(Kind.WORK, "```\n# b"))).isEqualTo("````\n```\n# b\n````");
    }

    @Test
    void aFixBecomesADiff() {
        var fix = new Weakness.Fix(Map.of("a.py", "i < n"), Map.of("a.py", "i <= n"));
        var scene = new Weakness.Scene(Optional.empty(), List.of(), Optional.of(fix));
        var advice = new Advice();

        advice.toWorkOn(List.of(new Weakness("testing", Weakness.Weight.MAJOR, "", "Try `n`.", scene)), _ -> "");

        assertThat(advice.markdown())
                .contains(
                        "### Find your own bugs",
                        "```diff\nChanges in a.py:\n- i < n\n+ i <= n\n```",
                        "**Next time:** Try `n`.");
    }

    @Test
    void aStoryConfirmsTheValuesThatItsReaderFound() {
        assertThat(story("\"yes\"").confirmed()).isEqualTo(Map.of("ownership", 2));
        assertThat(story("\"yes\"").lowerLevel()).contains(Level.SENIOR);
        assertThat(story("null").confirmed()).isEmpty();
    }

    @Test
    void followUpsAreKeptWithoutAVoteButDontChangeTheDigest() {
        var advice = new Advice();

        advice.feedback(story("null"));

        assertThat(advice.markdown())
                .endsWith("## Follow-up questions\n\n> **Interviewer:** How did it end?\n\n> **You:** Calls fell.");
        assertThat(story("null").digest()).isEqualTo("33df77f9-a41b-3b42-895f-5237955cccbb");
    }
}
