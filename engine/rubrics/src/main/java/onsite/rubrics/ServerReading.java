package onsite.rubrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/// Has a model read that Onsite calls itself, a few answers at a time, so that each reply fits a usual token limit.
///
/// @param <E> what the model throws when it's unavailable
public record ServerReading<E extends Exception>(Model<E> model) {
    private static final int BATCH = 4;

    public interface Model<E extends Exception> {
        /// @param conversation the user's and the model's messages in turn
        String reply(List<String> conversation) throws E;
    }

    /// The requests of the whole exam, without corrections.
    public static List<String> examRequests() {
        return batches(Exam.WHOLE.answers()).stream()
                .map(batch -> new ReadingRequest(batch, 0).text())
                .toList();
    }

    /// Gives the rest of the exam, and stops as soon as the model can't pass.
    ///
    /// @param earlier the last progress of an interrupted exam; empty for a new one
    /// @param progress gets all findings so far after each request, while the model can still pass
    /// @return why it failed, as sentences; empty if it passed
    public Optional<String> examine(List<Map<String, Finding>> earlier, Consumer<List<Map<String, Finding>>> progress)
            throws E {
        List<Map<String, Finding>> findings = new ArrayList<>(earlier);
        List<Answer> rest = Exam.WHOLE.answers().stream().skip(earlier.size()).toList();
        for (List<Answer> batch : batches(rest)) {
            ReadingRequest.Reply reply = ask(batch);
            if (!reply.problems().isEmpty()) {
                return Optional.of(ReadingRequest.UNRELIABLE);
            }
            findings.addAll(reply.findings());
            Optional<String> failure = Exam.WHOLE.failure(findings);
            if (failure.isPresent()) {
                return failure;
            }
            progress.accept(List.copyOf(findings));
        }
        return Optional.empty();
    }

    /// Reads the unread parts. Call it only for a model that has passed the exam.
    public Reading read(Reading reading, String name) throws E {
        Map<Integer, Map<String, Finding>> findings = new HashMap<>();
        for (List<Integer> batch : batches(reading.unread())) {
            ReadingRequest.Reply reply = ask(reading.answers(batch));
            if (!reply.problems().isEmpty()) {
                return reading.failed(ReadingRequest.UNRELIABLE);
            }
            for (int i = 0; i < batch.size(); i++) {
                findings.put(batch.get(i), reply.findings().get(i));
            }
        }
        return reading.read(findings, new Reader(Reader.Delivery.SERVER, name));
    }

    /// The requests that [#read] sends, to show them first.
    public static List<String> requests(Reading reading) {
        return batches(reading.unread()).stream()
                .map(reading::answers)
                .map(answers -> new ReadingRequest(answers, 0).text())
                .toList();
    }

    private static <T> List<List<T>> batches(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(BATCH)).toList();
    }

    private ReadingRequest.Reply ask(List<Answer> answers) throws E {
        var request = new ReadingRequest(answers, 0);
        String first = model.reply(List.of(request.text()));
        ReadingRequest.Reply reply = request.check(first);
        return reply.problems().isEmpty()
                ? reply
                : request.check(model.reply(List.of(request.text(), first, reply.correction())));
    }
}
