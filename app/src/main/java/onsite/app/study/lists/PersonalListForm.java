package onsite.app.study.lists;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.Journal;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.study.historyimport.ListPlacement;
import onsite.app.study.historyimport.ProblemListReader;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;

/// Checks the name and the text of a candidate's list, and reads its problems.
public record PersonalListForm(LoadedContent content, Journal journal, Form form) {
    /// Empty if the form has complaints.
    ///
    /// @param byFrequency see [PersonalList#byFrequency]
    Optional<PersonalList> read(String id, Optional<Boolean> byFrequency) {
        checkName(id);
        form.require("text", "Paste some problems, or choose a file.");
        if (form.value("text").length() > PersonalList.TEXT_MAX) {
            form.complain("text", PersonalList.TOO_LONG);
        }
        if (form.hasComplaints()) {
            return Optional.empty();
        }
        try {
            ListPlacement placement = new ProblemListReader(content).read(form.value("text"));
            if (!placement.found().isEmpty()) {
                return Optional.of(placement.toList(form.value("name"), form.value("text"), byFrequency));
            }
            form.complain("text", whyEmpty(placement));
        } catch (BadInputException e) {
            form.complain("text", String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    private void checkName(String id) {
        form.require("name", "Give your list a name.");
        String name = form.value("name");
        if (name.length() > PersonalList.NAME_MAX) {
            form.complain("name", "A name can have up to " + PersonalList.NAME_MAX + " characters.");
        }
        ProblemList.wellKnown(content).stream()
                .filter(other -> other.name().equalsIgnoreCase(name))
                .findFirst()
                .ifPresent(other -> form.complain(
                        "name", other.name() + " is built in. Find it on the coding page, or pick another name."));
        boolean isTaken = ProblemList.personal(journal).stream()
                .anyMatch(other -> !other.id().equals(id) && other.name().equalsIgnoreCase(name));
        if (isTaken || name.equalsIgnoreCase(ProblemList.STARRED)) {
            form.complain("name", "Another list already has this name.");
        }
    }

    private static String whyEmpty(ListPlacement placement) {
        Stream<String> questions = placement.unplaced().stream()
                .filter(line -> !line.nearest().isEmpty())
                .limit(5)
                .map(line -> " By " + DisplaySanitizer.quoted(line.text()) + ", do you mean "
                        + HumanFormat.list(
                                line.nearest().stream().map(Problem::name).toList(), "or") + "?");
        return "Onsite couldn't identify any of these. Put a LeetCode number, full title or link on each line."
                + questions.collect(Collectors.joining());
    }
}
