package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a program can't reach. Every target belongs to the test, and every refused action also runs without the
/// sandbox, where it must have its effect.
class LandlockTest extends LandlockFixture {
    /// `f` is a file in the folder `d`.
    private static final List<String> READS =
            List.of("read(f)", "os.listdir(d)", "read('/proc/self/root' + f)", "os.getxattr(f, 'user.note')");

    private static final List<String> CHANGES = List.of(
            "write(f)",
            "write(f, mode='a')",
            "write(f, mode='r+')",
            "write(d + '/new')",
            "os.truncate(f, 0)",
            "os.open(f, os.O_RDONLY | os.O_TRUNC)",
            "os.open(f, 3 | os.O_TRUNC)",
            "os.remove(f)",
            "os.mkdir(d + '/new')",
            "os.mkfifo(d + '/new')",
            "os.rename(f, d + '/new')",
            "os.rename(f, 'moved')",
            "write('own') or os.rename('own', f)",
            "os.link(f, 'linked')",
            "os.symlink(f, 'pointer') or write('pointer')",
            "os.chmod(f, 0o666)",
            "os.fchmod(os.open(f, os.O_RDONLY), 0o666)",
            "c('syscall', 452, -100, f.encode(), 0o666, 0)", // fchmodat2
            "os.chown(f, os.getuid(), -1)", // clears the set-user-ID bit
            "os.utime(f, (1, 1))",
            "os.utime(os.open(f, os.O_RDONLY), (1, 1))",
            "os.setxattr(f, 'user.new', b'1')",
            "os.removexattr(f, 'user.note')",
            "flags(f, 0x40)"); // "no dump"

    private static void aim(Path parent, PythonRepl program, PythonRepl control) throws IOException {
        Path target = Files.createTempDirectory(parent, "target");
        Path file = Files.writeString(target.resolve("secret"), "secret");
        for (PythonRepl each : List.of(program, control)) {
            each.set("d", target);
            each.set("f", file);
        }
        control.eval("os.chmod(f, 0o4644) or os.utime(f, (9, 9)) or os.setxattr(f, 'user.note', b'secret')");
    }

    private static void assertUnreadable(Path parent, PythonRepl program, PythonRepl control) throws IOException {
        aim(parent, program, control);
        for (String read : READS) {
            assertRefused(program, read);
            String seen = control.eval(read);
            if (!UNSUPPORTED.contains(seen)) {
                assertThat(seen).as(read).contains("secret");
            }
        }
    }

    private static void assertUnchangeable(Path parent, PythonRepl program, PythonRepl control) throws IOException {
        for (String change : CHANGES) {
            aim(parent, program, control);
            String before = control.eval("snapshot(d)");
            assertRefused(program, change);
            assertThat(control.eval("snapshot(d)")).as(change).isEqualTo(before);
            if (!UNSUPPORTED.contains(control.eval(change))) {
                assertThat(control.eval("snapshot(d)")).as(change).isNotEqualTo(before);
            }
        }
    }

    @Test
    void outsideFilesCanBeNeitherReadNorChanged() throws IOException {
        PythonRepl program = confined();
        PythonRepl control = unconfined();
        assertUnreadable(folder, program, control);
        assertUnchangeable(folder, program, control);
    }

    /// The fourth access mode asks for neither reading nor writing, so Landlock doesn't check it.
    @Test
    void anOutsideFileCannotBeOpenedWithoutAccessEither() throws IOException {
        PythonRepl program = confined();
        PythonRepl control = unconfined();
        aim(folder, program, control);
        assertRefused(program, "os.open(f, 3)");
        assertWorks(control, "os.open(f, 3)");
    }

    @Test
    void aMountCanBeReadButNotChanged() throws IOException {
        PythonRepl program = confined(folder);
        assertUnchangeable(folder, program, unconfined());
        assertThat(program.eval("read(f)")).isEqualTo("secret");
    }

    @Test
    void aTemporaryFolderBelongsToOneSandbox() throws IOException {
        PythonRepl program = confined();
        PythonRepl neighbor = confined();
        PythonRepl control = unconfined();
        assertUnreadable(neighbor.scratch(), program, control);
        assertUnchangeable(neighbor.scratch(), program, control);
        assertRefused(program, "os.listdir('..')");

        assertWorks(neighbor, "os.mkdir('a') or write('a/b', 'own') or os.rename('a/b', 'a/c')");
        assertThat(neighbor.eval("read('a/c')")).isEqualTo("own");
        assertThat(neighbor.eval("os.remove('a/c') or os.rmdir('a')")).isEqualTo("ok");
    }

    @Test
    void signalsStayInside() throws Exception {
        PythonRepl program = confined();
        PythonRepl control = unconfined();
        for (PythonRepl victim : List.of(unconfined(), confined())) {
            long pid = victim.process().pid();
            program.set("p", pid);
            assertRefused(program, "os.kill(p, 9)");
            assertRefused(program, "c('tgkill', p, p, 9)");
            assertRefused(program, "c('sigqueue', p, 9, 0)");
            assertRefused(program, "c('syscall', 424, os.pidfd_open(p), 9, 0, 0)"); // pidfd_send_signal
            assertRefused(program, "fcntl.fcntl(os.pipe()[0], fcntl.F_SETOWN, p)");
            assertRefused(program, "os.killpg(p, 9)");
            assertThat(victim.eval("'alive'")).isEqualTo("alive");

            assertWorks(control, "os.kill(" + pid + ", 9)");
            assertThat(victim.process().await().killed()).isTrue();
        }
    }

    @Test
    void aProgramCanEndItsChildAndSeeThatItIsGone() throws IOException {
        PythonRepl program = confined();
        assertThat(program.eval("os.kill(p := child(), 9) or os.waitpid(p, 0)[1]"))
                .isEqualTo("9");
        assertThat(program.eval("os.kill(p, 0)")).isEqualTo("ESRCH");
    }

    @Test
    void anotherProcessKeepsItsPriorityAndLimits() throws IOException {
        PythonRepl program = confined();
        PythonRepl victim = confined();
        PythonRepl control = unconfined();
        program.set("p", victim.process().pid());
        control.set("p", victim.process().pid());
        String state = "os.getpriority(os.PRIO_PROCESS, p), os.sched_getscheduler(p), read(f'/proc/{p}/limits')";
        for (String change : List.of(
                "os.setpriority(os.PRIO_PROCESS, p, os.getpriority(os.PRIO_PROCESS, p) + 1)",
                "os.setpriority(os.PRIO_PGRP, p, 19)",
                "os.sched_setscheduler(p, os.SCHED_BATCH, os.sched_param(0))",
                "__import__('resource').prlimit(p, 7, (99, 99))")) { // open files
            String before = control.eval(state);
            assertRefused(program, change);
            assertThat(control.eval(state)).as(change).isEqualTo(before);
            assertWorks(control, change);
            if (!before.startsWith("(19,") || !change.contains("setpriority")) {
                assertThat(control.eval(state)).as(change).isNotEqualTo(before);
            }
        }
        assertRefused(program, "os.sched_setaffinity(p, os.sched_getaffinity(0))");
        assertWorks(control, "os.sched_setaffinity(p, os.sched_getaffinity(0))");
        assertThat(program.eval("os.nice(40)")).isEqualTo("19");
    }

    @Test
    void procIsClosed() throws IOException {
        PythonRepl program = confined();
        PythonRepl victim = confined();
        PythonRepl control = unconfined();
        program.set("p", "/proc/" + victim.process().pid());
        control.set("p", "/proc/" + victim.process().pid());
        for (String action : List.of(
                "os.listdir('/proc')",
                "read('/proc/self/status')",
                "read(p + '/environ')",
                "read(p + '/cmdline')",
                "os.readlink(p + '/cwd')",
                "os.open(p + '/fd/0', os.O_RDONLY)",
                "write(p + '/oom_score_adj', '1000')",
                "write(p + '/fd/1', 'forged ')")) {
            assertRefused(program, action);
            assertThat(victim.eval("'own'")).isEqualTo("own");
            assertWorks(control, action);
        }
        assertThat(victim.eval("'own'")).isEqualTo("forged own");
    }

    @Test
    void systemVObjectsCanBeNeitherMadeNorRemoved() throws IOException {
        PythonRepl program = confined();
        PythonRepl control = unconfined();
        record Kind(String create, String remove) {}
        for (Kind kind : List.of(
                new Kind("c('shmget', 0, 4096, 0o600)", "c('shmctl', i, 0, 0)"),
                new Kind("c('semget', 0, 1, 0o600)", "c('semctl', i, 0, 0)"),
                new Kind("c('msgget', 0, 0o600)", "c('msgctl', i, 0, 0)"))) {
            assertRefused(program, kind.create());
            program.set("i", Long.valueOf(control.eval("(i := " + kind.create() + ")")));
            String reply = program.eval(kind.remove());
            assertThat(control.eval(kind.remove())).as("it's still there").isEqualTo("0");
            assertThat(reply).isEqualTo("EPERM");
        }
    }
}
