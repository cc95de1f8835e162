package onsite.rubrics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Has a model read that Onsite can't identify: in an app, or in a chat. People can switch models there at any time, so
/// no pass is remembered. Each request mixes four exam answers with the candidate's, and the reading counts if those
/// four pass.
public final class ChatReading {
    private final Reading reading;
    private final Exam exam;
    private final List<Answer> mixed;
    private final ReadingRequest request;

    /// The same state always gives the same request, so Onsite needn't store it.
    public ChatReading(Reading reading) {
        this.reading = reading;
        List<Answer> own = reading.answers(reading.unread());
        int seed = Objects.hash(
                own.stream().map(Answer::words).toList(), reading.attempt().number());
        var random = new Random(new SplittableRandom(seed).nextLong());
        exam = Exam.sample(random);
        mixed = new ArrayList<>(own);
        mixed.addAll(exam.answers());
        Collections.shuffle(mixed, random);
        request = new ReadingRequest(mixed, seed);
    }

    public String request() {
        return request.text();
    }

    /// Takes a reply. A reader may correct skipped questions and wrong quotes once.
    ///
    /// @return empty if it isn't a reply to this request
    public Optional<Reading> take(String text, Reader reader) {
        ReadingRequest.Reply reply = request.check(text);
        if (reply.foreign()) {
            return Optional.empty();
        }
        if (!reply.problems().isEmpty()) {
            return Optional.of(
                    reading.attempt().correction().isEmpty()
                            ? reading.correcting(reply.correction())
                            : reading.failed(ReadingRequest.UNRELIABLE));
        }
        Function<Answer, Map<String, Finding>> found =
                answer -> reply.findings().get(mixed.indexOf(answer));
        return Optional.of(exam.failure(exam.answers().stream().map(found).toList())
                .map(reading::failed)
                .orElseGet(() -> reading.read(
                        reading.unread().stream()
                                .collect(Collectors.toMap(
                                        part -> part,
                                        part -> found.apply(
                                                reading.parts().get(part).whole()))),
                        reader)));
    }
}
