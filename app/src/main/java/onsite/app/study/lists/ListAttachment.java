package onsite.app.study.lists;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.career.application.Application;
import onsite.career.application.TrackedApplication;
import onsite.exercise.text.HumanFormat;

/// The place for a list in one job application.
///
/// @param lists the candidate's own
public record ListAttachment(SubmissionId id, Application application, List<ProblemList> lists) {
    /// @throws RefusalException if the candidate has no such application
    static ListAttachment of(UserContext user, String id) {
        TrackedApplication found = new ApplicationStore(user.journal())
                .all(user.practice().zone()).stream()
                        .filter(each -> each.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> Refusals.notFound("No such application", "This application doesn't exist."));
        List<ProblemList> lists = ProblemList.personal(user.journal()).stream()
                .filter(list -> list.kind() == ProblemList.Kind.PERSONAL)
                .toList();
        return new ListAttachment(new SubmissionId(found.id()), found.now(), lists);
    }

    public String address() {
        return "/applications/" + id.text();
    }

    public Optional<ProblemList> attached() {
        return lists.stream()
                .filter(list -> application.prepared().list().equals(Optional.of(list.id())))
                .findFirst();
    }

    /// The lists that could be attached instead.
    public List<ProblemList> others() {
        return lists.stream()
                .filter(list -> !application.prepared().list().equals(Optional.of(list.id())))
                .toList();
    }

    /// Such as `DoorDash problems`, with a number if that's taken.
    String freeName() {
        String name = HumanFormat.truncate(application.company(), PersonalList.NAME_MAX - 20) + " problems";
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> number == 1 ? name : name + " " + number)
                .filter(each -> lists.stream().noneMatch(list -> list.name().equalsIgnoreCase(each)))
                .findFirst()
                .orElseThrow();
    }

    /// @param list its id; empty to detach the current one
    void attach(Optional<String> list, Journal journal, Instant now) {
        if (!application.prepared().list().equals(list)) {
            new ApplicationStore(journal)
                    .add(id, application.with(application.prepared().withList(list)), Optional.empty(), now);
        }
    }
}
