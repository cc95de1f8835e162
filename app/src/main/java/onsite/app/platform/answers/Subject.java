package onsite.app.platform.answers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.rounds.ReadingStore;
import onsite.app.platform.rounds.ReadingView;
import onsite.app.platform.store.Journal;
import onsite.exercise.interview.Level;
import onsite.rubrics.Answer;
import onsite.rubrics.Reading;

/// Answers that get one vote together.
///
/// @param key `KIND/ID`, which its reading is stored under
/// @param address of the page that shows the reading
/// @param answers not empty
/// @param editable whether the candidate can still change the answers, which discards their reading. Otherwise, the
///     first reading that counts is final
/// @param transcribing whether the answers still lack a transcript that's being made
/// @param heard what the interviewer noted, which the candidate confirms with an app's transcript
/// @param advisedAt when the candidate first saw advice about the answers, after which no follow-up question is fair
public record Subject(
        String key,
        String title,
        String address,
        Level level,
        List<Answer> answers,
        boolean editable,
        boolean transcribing,
        List<Heard> heard,
        Optional<Instant> advisedAt) {
    /// @param note such as `Time: O(n)`
    /// @param quote may be empty
    public record Heard(String note, String quote) {}

    public Subject {
        answers = List.copyOf(answers);
        heard = List.copyOf(heard);
    }

    public Subject(String key, String title, String address, Level level, List<Answer> answers, boolean editable) {
        this(key, title, address, level, answers, editable, false, List.of(), Optional.empty());
    }

    public Subject whileTranscribing() {
        return new Subject(key, title, address, level, answers, editable, true, heard, advisedAt);
    }

    public Subject withHeard(List<Heard> notes) {
        return new Subject(key, title, address, level, answers, editable, transcribing, notes, advisedAt);
    }

    public Subject advised(Optional<Instant> at) {
        return new Subject(key, title, address, level, answers, editable, transcribing, heard, at);
    }

    /// Its current reading, which is new if nothing usable is stored.
    public Reading reading(Journal journal) {
        Reading reading = new ReadingStore(journal)
                .find(key)
                .filter(stored -> stored.isAbout(answers) || (!editable && stored.hasBegun()))
                .map(stored -> editable ? stored.at(level) : stored)
                .orElseGet(() -> Reading.of(answers, level));
        return advisedAt.map(reading::closed).orElse(reading);
    }

    /// For `rounds/findings.jte` on its own page.
    public ReadingView view(Journal journal) {
        return new ReadingView(key, Optional.of(reading(journal)));
    }
}
