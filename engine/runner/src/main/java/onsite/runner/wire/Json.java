package onsite.runner.wire;

import com.fasterxml.jackson.databind.ObjectMapper;
/// The JSON mapper of the runner and the judges, with Jackson's defaults. A format that needs other settings builds its
/// own.

public final class Json {
    /// Thread-safe, as long as nobody reconfigures it.
    public static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}
}
