package onsite.localmodels.models;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// The only entry point to ONNX Runtime, which sends telemetry to Microsoft unless that's disabled.
public final class Onnx {
    /// The library reads this variable once, when it starts.
    static final String SWITCH = "ORT_DISABLE_TELEMETRY";

    private Onnx() {}

    /// Loads the library without telemetry. Call this before you use any other class of it.
    public static synchronized OrtEnvironment environment() throws OrtException {
        if (!System.getProperty("os.name").startsWith("Windows")) {
            setSwitch();
        }
        OrtEnvironment environment = OrtEnvironment.getEnvironment();
        environment.setTelemetry(false); // enough on Windows
        return environment;
    }

    /// Java can't change its own environment, but the C library can.
    @SuppressWarnings("restricted")
    private static void setSwitch() throws OrtException {
        Linker linker = Linker.nativeLinker();
        int status;
        try (Arena arena = Arena.ofConfined()) {
            MethodHandle setenv = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("setenv"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
            status = (int) setenv.invokeExact(arena.allocateFrom(SWITCH), arena.allocateFrom("1"), 1);
        } catch (Throwable e) {
            throw new OrtException("Onsite can't switch off its telemetry (" + e + ").");
        }
        if (status != 0) {
            throw new OrtException("Onsite can't switch off its telemetry.");
        }
    }
}
