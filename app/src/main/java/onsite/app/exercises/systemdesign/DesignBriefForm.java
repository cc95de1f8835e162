package onsite.app.exercises.systemdesign;

import io.javalin.http.Context;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.web.FormParams;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.DesignBrief;

/// The fields of a pasted design question. The form for a new one has only `text`.
final class DesignBriefForm {
    private static final List<String> FACTS = List.of("features", "scale", "targets");

    private DesignBriefForm() {}

    static Form of(DesignBrief brief) {
        return new Form(Map.of(
                "text", brief.question(),
                "features", brief.features(),
                "scale", brief.scale(),
                "targets", brief.targets(),
                "answers", String.join("\n", brief.answers()),
                "dives", String.join("\n", brief.dives())));
    }

    /// With a complaint for each invalid field.
    static Form sent(Context context) {
        var form = new Form(Stream.concat(FACTS.stream(), Stream.of("text", "answers", "dives"))
                .collect(Collectors.toMap(name -> name, name -> tidy(FormParams.field(context, name)))));
        form.require("text", "Paste a question, such as “Design Google Docs.”");
        checkLength(form, "text", DesignBrief.QUESTION_MAX);
        FACTS.forEach(name -> checkLength(form, name, DesignBrief.FACT_MAX));
        checkLines(form, "answers", DesignBrief.ANSWERS_MAX);
        checkLines(form, "dives", DesignBrief.DIVES_MAX);
        lines(form, "answers").stream()
                .filter(line -> !DesignBrief.isAnswer(line))
                .findFirst()
                .ifPresent(line -> form.complain(
                        "answers",
                        "“" + HumanFormat.truncate(line, 40) + "” needs a question, a question mark, and the answer."));
        return form;
    }

    /// @param form without complaints
    static DesignBrief brief(Form form) {
        return new DesignBrief(
                form.value("text"),
                form.value("features"),
                form.value("scale"),
                form.value("targets"),
                lines(form, "answers"),
                lines(form, "dives"));
    }

    private static String tidy(String text) {
        return text.replaceAll("\\R", "\n")
                .replaceAll("[\\h\\p{Cc}&&[^\\n]]", " ")
                .strip();
    }

    private static List<String> lines(Form form, String name) {
        return form.value(name)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static void checkLength(Form form, String name, int charactersMax) {
        if (form.value(name).length() > charactersMax) {
            form.complain(name, String.format(Locale.ROOT, "Shorten this to %,d characters.", charactersMax));
        }
    }

    private static void checkLines(Form form, String name, int linesMax) {
        if (lines(form, name).size() > linesMax) {
            form.complain(name, "Shorten this to " + linesMax + " lines.");
        }
        if (lines(form, name).stream().anyMatch(line -> line.length() > DesignBrief.LINE_MAX)) {
            form.complain(name, "Shorten each line to " + DesignBrief.LINE_MAX + " characters.");
        }
    }
}
