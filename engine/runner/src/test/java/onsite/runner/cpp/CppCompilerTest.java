package onsite.runner.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CppCompilerTest {
    @ParameterizedTest
    @CsvSource({
        "false, 16.1.0, true, 16, g++ 16",
        "false, 16.2.1, true, 16, g++ 16",
        "false, 16.2.1, false, 22, g++ 16 with libc++ 22",
        "true, 22.1.0, true, 16, clang 22 with libstdc++ 16",
        "true, 22.1.0, false, 22, clang 22 with libc++ 22"
    })
    void aReleaseNamesTheCompilerAndItsLibraryButNoBugFixes(
            boolean isClang, String version, boolean isGnu, int libraryMajor, String release) {
        Path program = Path.of("c++");
        var library = new CppCompiler.Library(isGnu, libraryMajor);
        var compiler = new CppCompiler(program, List.of(), version, isClang, library, CompilerFiles.of(program, ""));

        assertThat(compiler.release()).isEqualTo(release);
    }
}
