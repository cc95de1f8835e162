package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.migrations.Migrations;
import org.junit.jupiter.api.Test;

/// An older Onsite refuses a database only if its version is higher. So the version has to go up
/// whenever a record gains a kind, a field or a constant.
class RecordShapesTest {
    private static final Path RECORDED = Path.of("src/test/recorded/records-" + Migrations.NEWEST + ".txt");

    @Test
    void recordsChangeOnlyWithTheVersion() throws IOException {
        SortedSet<String> shapes = new TreeSet<>();
        JournalSchema.INSTALLED.kinds().forEach(kind -> describe(kind.word(), kind.type(), shapes));
        Files.write(Path.of("target").resolve(RECORDED.getFileName()), shapes);

        assertThat(Files.exists(RECORDED) ? Files.readAllLines(RECORDED) : List.<String>of())
                .as(
                        "If version %s has shipped, add a migration. Then replace %s with the file of that name in target",
                        Migrations.NEWEST, RECORDED)
                .containsExactlyElementsOf(shapes);
    }

    private static void describe(String path, Type type, Set<String> shapes) {
        shapes.add(path);
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(each -> describe(path, each, shapes));
        } else if (type instanceof Class<?> plain && plain.isRecord()) {
            for (RecordComponent field : plain.getRecordComponents()) {
                describe(path + "." + field.getName(), field.getGenericType(), shapes);
            }
        } else if (type instanceof Class<?> plain && plain.isInterface() && plain.isSealed()) {
            Stream.of(plain.getPermittedSubclasses())
                    .forEach(each -> describe(path + "." + each.getSimpleName(), each, shapes));
        } else if (type instanceof Class<?> plain && plain.isEnum()) {
            shapes.add(Stream.of(plain.getEnumConstants())
                    .map(each -> ((Enum<?>) each).name())
                    .sorted()
                    .collect(Collectors.joining(" ", path + " = ", "")));
        }
    }
}
