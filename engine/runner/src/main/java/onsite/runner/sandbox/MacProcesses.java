package onsite.runner.sandbox;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/// Asks macOS what another process uses. There, the JDK knows only its own CPU time, and nobody's memory.
///
/// Source: `libproc.h`, and `struct rusage_info_v0` in `sys/resource.h`.
@SuppressWarnings("restricted")
final class MacProcesses {
    private static final int RUSAGE_INFO_V0 = 0;
    private static final int RUSAGE_BYTES = 96;
    private static final int USER_TIME = 16;
    private static final int SYSTEM_TIME = 24;
    private static final int PHYSICAL_FOOTPRINT = 72;

    private final MethodHandle rusage;

    /// Times are in ticks of the Mach clock: 1 ns on Intel, and 125/3 ns on Apple Silicon.
    private final double nanosPerTick;

    MacProcesses(SymbolLookup system) {
        Linker linker = Linker.nativeLinker();
        rusage = linker.downcallHandle(
                system.findOrThrow("proc_pid_rusage"), FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS));
        MethodHandle timebase = linker.downcallHandle(
                system.findOrThrow("mach_timebase_info"), FunctionDescriptor.of(JAVA_INT, ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment fraction = arena.allocate(JAVA_INT, 2);
            var _ = (int) timebase.invokeExact(fraction);
            nanosPerTick = (double) fraction.get(JAVA_INT, 0) / fraction.get(JAVA_INT, 4);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    static MacProcesses ofThisMachine() {
        return new MacProcesses(SymbolLookup.libraryLookup("/usr/lib/libSystem.B.dylib", Arena.global()));
    }

    /// Memory is the footprint, which includes what macOS has compressed.
    ProcessUsage usage(ProcessHandle process) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(RUSAGE_BYTES, 8);
            if ((int) rusage.invokeExact((int) process.pid(), RUSAGE_INFO_V0, info) != 0) {
                return ProcessUsage.NONE;
            }
            long ticks = info.get(JAVA_LONG, USER_TIME) + info.get(JAVA_LONG, SYSTEM_TIME);
            long bytes = info.get(JAVA_LONG, PHYSICAL_FOOTPRINT);
            return new ProcessUsage(Math.round(ticks * nanosPerTick), bytes, bytes);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
