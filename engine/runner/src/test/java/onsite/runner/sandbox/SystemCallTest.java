package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemCallTest {
    private static final Pattern DEFINITION = Pattern.compile("(?m)^#define __NR(?:3264)?_+(\\w+)\\s+(\\d+)$");

    /// ARM64 uses the generic table, which is installed on every architecture.
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"X86_64, x86_64-linux-gnu/asm/unistd_64.h", "AARCH64, asm-generic/unistd.h"})
    void theNumbersAreTheKernels(Architecture architecture, String header) throws IOException {
        Path file = Path.of("/usr/include", header);
        assumeTrue(Files.exists(file), "needs the kernel's headers");
        var numbers = new HashMap<String, Integer>();
        DEFINITION
                .matcher(Files.readString(file))
                .results()
                .forEach(found -> numbers.put(found.group(1), Integer.valueOf(found.group(2))));

        for (SystemCall call : SystemCall.values()) {
            assertThat(call.number(architecture))
                    .as("%s", call)
                    .isEqualTo(numbers.getOrDefault(call.name().toLowerCase(Locale.ROOT), -1));
        }
    }
}
