package onsite.app.group.sharing;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.web.Member;

/// Lists shared work for each side, and says what's new. It never quotes a comment, because reading one is a hint.
public record Inbox(AppContext app) {
    /// @param note such as `Mara commented`
    public record Item(String title, String note, String address, boolean unread) {}

    /// What a member has shared, and what teachers have commented on. Newest first.
    public List<Item> of(UserContext user) {
        return new ThreadStore(app.store())
                .of(user.person()).stream()
                        .filter(thread -> thread.shared() || thread.commented())
                        .flatMap(thread -> forMember(user, thread).stream())
                        .toList();
    }

    public List<Item> unread(UserContext user) {
        return new ThreadStore(app.store())
                .of(user.person()).stream()
                        .filter(ThreadStore.WorkThread::unreadByMember)
                        .flatMap(thread -> forMember(user, thread).stream())
                        .filter(Item::unread)
                        .toList();
    }

    private Optional<Item> forMember(UserContext user, ThreadStore.WorkThread thread) {
        Optional<JournalEntry<Comment>> comment = new Comments(app).latestByTeacher(user.person(), thread.work());
        if (comment.isEmpty() && !thread.shared()) {
            return Optional.empty();
        }
        String note = comment.map(it -> it.body().author() + " commented").orElse("No comment yet");
        String fragment = comment.map(it -> "#comment-" + Comment.id(it.id())).orElse("");
        return title(user, thread.work())
                .map(title -> new Item(
                        title,
                        thread.shared() ? note + ". You're sharing it" : note,
                        SharedWorkPages.ownAddress(thread.work()) + fragment,
                        thread.unreadByMember() && comment.isPresent()));
    }

    /// What members have shared or replied to, and teachers can still open. Unread work comes first.
    List<Item> ofTeachers(List<Member> students) {
        return forTeachers(students, _ -> true).toList();
    }

    /// The newest of what no teacher has opened yet.
    public List<Item> unreadByTeachers(List<Member> students, int limit) {
        return forTeachers(students, ThreadStore.WorkThread::unreadByTeachers)
                .limit(limit)
                .toList();
    }

    private Stream<Item> forTeachers(List<Member> students, Predicate<ThreadStore.WorkThread> wanted) {
        Map<PersonId, Member> members = students.stream().collect(Collectors.toMap(Member::person, member -> member));
        return new ThreadStore(app.store())
                .forTeachers().stream()
                        .filter(wanted.and(thread -> members.containsKey(thread.person())))
                        .flatMap(thread ->
                                forTeachers(Objects.requireNonNull(members.get(thread.person())), thread).stream());
    }

    private Optional<Item> forTeachers(Member owner, ThreadStore.WorkThread thread) {
        UserContext user = app.user(owner.person());
        var rules = new SharingRules(app, owner);
        SharingRules.Access access = SharedWorkLoader.submission(user, thread.work())
                .map(rules::to)
                .orElseGet(() -> rules.toRound(thread.work()));
        if (access == SharingRules.Access.PRIVATE) {
            return Optional.empty();
        }
        boolean hasWritten = new Comments(app)
                .on(owner.person(), thread.work()).stream()
                        .anyMatch(entry -> !entry.body().byTeacher());
        String note =
                owner.name() + (!hasWritten ? " shared this" : thread.commented() ? " replied" : " has a question");
        return title(user, thread.work())
                .map(title -> new Item(
                        title, note, SharedWorkPages.teachersAddress(owner, thread.work()), thread.unreadByTeachers()));
    }

    /// Empty if the member has deleted the work.
    private static Optional<String> title(UserContext user, String work) {
        return SharedWorkLoader.submission(user, work)
                .map(stored -> user.exercises().name(stored.submission().exercise()))
                .or(() -> user.practice().rounds().all().stream()
                        .filter(round -> round.id().text().equals(work) && round.ended())
                        .map(round -> "Mock round: " + round.plan().name())
                        .findFirst());
    }
}
