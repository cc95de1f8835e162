package onsite.migrations.advice;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.codebase.diff.MultiFileDiff;
import onsite.migrations.advice.Rubric.Criterion;
import onsite.migrations.advice.Timeline.Kind;
import onsite.migrations.advice.Timeline.Moment;

/// Builds the Markdown of a debrief, section by section. It takes plain text, and leaves out empty sections.
public final class Advice {
    private final StringJoiner blocks = new StringJoiner("\n\n");

    public String markdown() {
        return blocks.toString();
    }

    private void paragraph(String label, String text) {
        if (!text.isBlank()) {
            blocks.add((label.isEmpty() ? "" : "**" + label + "** ") + Markdown.withCode(text));
        }
    }

    private void quote(Excerpt excerpt) {
        blocks.add(Markdown.of(excerpt));
    }

    public void section(String heading, List<String> paragraphs) {
        if (!paragraphs.stream().allMatch(String::isBlank)) {
            blocks.add("## " + heading);
            paragraphs.forEach(each -> paragraph("", each));
        }
    }

    public void impression(Coaching coaching) {
        if (!coaching.summary().isBlank()) {
            paragraph("", "Your grade doesn't measure how you came across. This is the model's own impression:");
            paragraph("", coaching.summary());
        }
        coaching.strength().ifPresent(strength -> {
            blocks.add("## Keep doing this");
            quote(strength.excerpt());
            paragraph("", strength.what());
        });
    }

    /// @param when such as `At 12:40`
    public void toWorkOn(List<Weakness> priorities, Function<Moment, String> when) {
        if (!priorities.isEmpty()) {
            blocks.add("## What to work on");
        }
        for (Weakness weakness : priorities) {
            Weakness.Scene scene = weakness.scene();
            blocks.add("### " + Markdown.line(weakness.title()));
            scene.moment()
                    .filter(_ -> !scene.excerpts().isEmpty())
                    .ifPresent(moment -> blocks.add("*" + when.apply(moment) + "*"));
            scene.excerpts().forEach(this::quote);
            scene.fix()
                    .map(fix -> changes(MultiFileDiff.between(fix.before(), fix.after())))
                    .filter(diff -> !diff.isEmpty())
                    .ifPresent(diff -> blocks.add("Your code, and what you changed afterward:")
                            .add(Markdown.code(diff, "diff")));
            paragraph("", weakness.what());
            paragraph("Why it matters:", weakness.why());
            paragraph("Next time:", weakness.better());
            paragraph("Practice:", weakness.drill());
        }
    }

    /// A diff as text.
    public static String changes(MultiFileDiff diff) {
        var text = new StringJoiner("\n");
        for (MultiFileDiff.File file : diff.files()) {
            text.add("Changes in " + file.name() + ":");
            file.diff().rows().forEach(row -> text.add(row.sign() + " " + row.text()));
        }
        return text.toString();
    }

    public void tightened(String name, Coaching.Rewrite story) {
        blocks.add("## " + Markdown.line(name) + ", tightened");
        blocks.add(
                "These are your own words, reordered and cut by a model. The questions in bold are gaps that only you can fill.");
        blocks.add(story.pieces().stream()
                .map(piece -> piece.gap()
                        ? "**" + Markdown.line(piece.text()) + "**"
                        : Markdown.text(piece.text().strip()))
                .collect(Collectors.joining(" ")));
    }

    /// What the reader found in each answer, worst first, and then the follow-up questions.
    public void feedback(Reading reading) {
        List<Assessment> all = reading.assessments();
        if (reading.vote().isEmpty() && all.stream().anyMatch(Assessment::steers)) {
            section("Feedback", List.of("One of your answers tried to dictate its grade, so you got none."));
            all.stream()
                    .filter(Assessment::steers)
                    .forEach(each -> each.quoted("steering").ifPresent(this::quote));
        } else {
            all.stream()
                    .filter(each -> !each.findings().isEmpty()
                            || (reading.vote().isPresent() && reading.hasFindingsOrReplies()))
                    .sorted(Comparator.comparing(Assessment::vote))
                    .forEach(each -> feedback(each, reading.vote().isPresent()));
        }
        for (Reading.Part part : reading.parts()) {
            if (!part.followUps().isEmpty()) {
                blocks.add("## Follow-up questions"
                        + (all.size() > 1 ? ": " + Markdown.line(part.answer().title()) : ""));
            }
            for (Answer.Exchange each : part.followUps()) {
                quote(new Excerpt(Kind.INTERVIEWER, each.interviewer()));
                blocks.add(
                        each.candidate().isBlank()
                                ? "You didn't answer."
                                : Markdown.of(new Excerpt(Kind.CANDIDATE, each.candidate())));
            }
        }
    }

    private void feedback(Assessment read, boolean voted) {
        blocks.add("## Feedback: " + Markdown.line(read.answer().title()));
        blocks.add(voted ? read.result() : "Not graded, because the feedback was never finished.");
        points(
                read.flags().size() == 1 ? "Red flag" : "Red flags",
                read.flags().stream()
                        .map(flag -> point(
                                flag.name(), read.finding(flag.id()).why(), flag.says(), read.quoted(flag.id()))));
        if (read.answer().isExperience()
                && !read.answer().isBlank()
                && read.flags().isEmpty()) {
            weakestPassage(read);
        }
        Function<Criterion, String> missing =
                each -> point(each.name(), read.finding(each.id()).why(), read.advice(each), Optional.empty());
        points(
                "Missing for a yes",
                read.needed().stream().filter(each -> !read.lowersLevel(each)).map(missing));
        points("At your level", read.needed().stream().filter(read::lowersLevel).map(missing));
        points(
                "Missing for a strong yes",
                Stream.concat(
                        read.optional().stream().map(missing),
                        read.declined().stream()
                                .map(question -> point(
                                        "Follow-up", "", "You didn't answer “" + question + "”", Optional.empty()))));
        points(
                "What you covered",
                read.met().stream()
                        .map(each -> point(each.name(), read.finding(each.id()).why(), "", read.quoted(each.id()))));
    }

    private void weakestPassage(Assessment read) {
        List<Criterion> gaps = read.needed().isEmpty() ? read.optional() : read.needed();
        gaps.stream()
                .min(Comparator.comparing(gap -> read.quoted(gap.id()).isEmpty()))
                .ifPresent(gap -> {
                    read.quoted(gap.id())
                            .ifPresent(passage ->
                                    blocks.add("#### Your weakest passage").add(Markdown.of(passage)));
                    paragraph("To make it stronger, answer this:", read.answer().fill(gap.followUp(), gap));
                });
    }

    private void points(String heading, Stream<String> points) {
        String list = points.collect(Collectors.joining("\n"));
        if (!list.isEmpty()) {
            blocks.add("#### " + heading).add(list);
        }
    }

    private static String point(String name, String remark, String advice, Optional<Excerpt> passage) {
        return ("- **" + Markdown.line(name) + ".** " + Markdown.line(remark + " " + advice)).strip()
                + passage.map(it -> "\n" + Markdown.of(it)).orElse("").replace("\n", "\n  ");
    }
}
