package onsite.app.group.teaching;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;

/// Stores the known mistake that a submission behaves like, because finding it takes a run of the code.
record MistakeStore(Store store) {
    /// Leaves out those that haven't been compared yet.
    ///
    /// @return an empty text for one that's like no known mistake
    Map<SubmissionId, String> of(Collection<SubmissionId> submissions) {
        if (submissions.isEmpty()) {
            return Map.of();
        }
        return store.read(handle -> handle.createQuery(
                        "select submission, mistake from mistakes where submission in (<ids>)")
                .bindList("ids", submissions)
                .map((row, _) -> Map.entry(new SubmissionId(row.getString(1)), row.getString(2)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /// Does nothing if the submission was erased meanwhile.
    void put(PersonId person, SubmissionId submission, String mistake) {
        store.update(
                person,
                "insert into mistakes select id, ? from submissions where id = ? on conflict do nothing",
                mistake,
                submission.text());
    }
}
