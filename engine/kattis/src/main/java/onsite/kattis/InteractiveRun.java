package onsite.kattis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntConsumer;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.ProgramGroup;
import onsite.runner.run.RunningProgram;
import onsite.runner.run.StdioRun;
import onsite.runner.run.StdioRunner;

/// The result of an interactive run between a submission and a validator.
///
/// @param validatorFirst whether the validator exited before it saw the submission's EOF; then its verdict is about the
///     submission's output, not its exit
/// @param lastWord the side that wrote last
record InteractiveRun(StdioRun submission, StdioRun validator, boolean validatorFirst, Side lastWord) {
    /// The validator's output limit, which is far higher than the submission's.
    private static final long VALIDATOR_BYTES_MAX = 256L << 20;

    enum Side {
        SUBMISSION,
        VALIDATOR,
        NOBODY
    }

    /// Connects the two with pipes, and waits until both exit.
    ///
    /// @param validator if it accepts, the submission may finish; otherwise the submission is killed
    static InteractiveRun of(StdioRunner runner, LaunchSpec submission, LaunchSpec validator)
            throws IOException, InterruptedException {
        try (ProgramGroup job = runner.job()) {
            RunningProgram one = job.start(submission);
            RunningProgram two = job.start(validator);
            var talk = new InteractiveRunTracker();
            CompletableFuture<Void> ending = talk.validator().thenAccept(status -> {
                if (status != CustomValidator.ACCEPTS) {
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
            StdioRun talker = one.await().requireStarted();
            StdioRun judge = two.await().requireStarted();
            ending.get();
            forth.join();
            back.join();
            return new InteractiveRun(talker, judge, talk.validatorFirst(), talk.lastWord());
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
