package onsite.kattis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntConsumer;
import onsite.workshop.run.Job;
import onsite.workshop.run.Launch;
import onsite.workshop.run.RunningProgram;
import onsite.workshop.run.StandardRun;
import onsite.workshop.run.StandardRunner;

/// What happened when a submission and a validator talked to each other.
///
/// @param validatorFirst whether the validator ended before it was told that the submission had:
///   then its verdict is about what the submission said, and not about its end
/// @param lastWord who was the last to write anything
record Interaction(StandardRun submission, StandardRun validator, boolean validatorFirst, Side lastWord) {
    /// How much a validator may write to a submission: far more than a submission may write back.
    private static final long VALIDATOR_BYTES_MAX = 256L << 20;

    enum Side {
        SUBMISSION,
        VALIDATOR,
        NOBODY
    }

    /// Lets the two talk until both have ended.
    ///
    /// @param validator if it accepts, the submission comes to its own end; otherwise the
    ///   submission is ended
    static Interaction of(StandardRunner runner, Launch submission, Launch validator)
            throws IOException, InterruptedException {
        try (Job job = runner.job()) {
            RunningProgram one = job.start(submission);
            RunningProgram two = job.start(validator);
            var talk = new Talk();
            CompletableFuture<Void> ending = talk.validator().thenAccept(status -> {
                if (status != Validator.ACCEPTS) {
                    one.kill();
                }
            });
            var _ = two.ended().thenAccept(talk::validatorEnded);
            Thread forth = one.passTo(
                    two,
                    submission.allowance().outputBytes(),
                    told(() -> talk.spoke(Side.SUBMISSION), talk::submissionEnded));
            Thread back =
                    two.passTo(one, VALIDATOR_BYTES_MAX, told(() -> talk.spoke(Side.VALIDATOR), talk::validatorEnded));
            CompletableFuture.anyOf(one.ended(), ending).get();
            StandardRun talker = one.await().requireStarted();
            StandardRun judge = two.await().requireStarted();
            ending.get();
            forth.join();
            back.join();
            return new Interaction(talker, judge, talk.validatorFirst(), talk.lastWord());
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private static RunningProgram.Listener told(Runnable spoke, IntConsumer ended) {
        return new RunningProgram.Listener() {
            @Override
            public void spoke() {
                spoke.run();
            }

            @Override
            public void ended(int status) {
                ended.accept(status);
            }
        };
    }
}
