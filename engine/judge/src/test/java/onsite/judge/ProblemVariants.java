package onsite.judge;

import java.time.Duration;
import java.util.Optional;
import onsite.exercise.Limits;
import onsite.exercise.Problem;

/// Copies of a problem with other limits. Unlike [Fixture], this starts no judge.
final class ProblemVariants {
    private ProblemVariants() {}

    static Problem withWall(Problem problem, Duration wall) {
        return with(problem, problem.limits().withWall(wall), problem.version());
    }

    /// For code that must hit another limit first. On a virtual machine, touching 512 MiB for the first time can
    /// take two seconds of CPU time.
    static Problem withAmpleTime(Problem problem) {
        Limits usual = problem.limits();
        Duration cpu = Duration.ofSeconds(20);
        var ample = new Limits(
                usual.factor(),
                cpu,
                cpu,
                cpu.multipliedBy(3),
                usual.memoryBytes(),
                usual.outputBytes(),
                usual.processes(),
                usual.sizesPythonSkips(),
                usual.bans(),
                usual.followUpBans());
        return with(problem, ample, problem.version());
    }

    /// @param version a new one makes the judge generate the tests and measure the reference again
    static Problem with(Problem problem, Limits limits, String version) {
        return new Problem(
                problem.slug(),
                problem.name(),
                problem.aliases(),
                problem.similarTo(),
                problem.followUpTo(),
                problem.difficulty(),
                problem.category(),
                problem.topics(),
                problem.signature(),
                problem.drivers(),
                problem.levels(),
                problem.checker(),
                limits,
                problem.complexity(),
                problem.bound(),
                problem.statement(),
                problem.examples(),
                problem.pictures(),
                problem.interview(),
                problem.editorial(),
                problem.directory(),
                version,
                Optional.empty());
    }
}
