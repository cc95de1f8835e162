package onsite.exercise;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// An enum whose constants have a kebab-case id for files, URLs and commands: `very-high` for `VERY_HIGH`.
public interface KebabCaseEnum {
    String name();

    default String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static <E extends Enum<E> & KebabCaseEnum> Optional<E> of(Class<E> type, String id) {
        return Stream.of(type.getEnumConstants())
                .filter(each -> each.id().equals(id))
                .findFirst();
    }

    static <E extends Enum<E> & KebabCaseEnum> List<String> ids(Class<E> type) {
        return Stream.of(type.getEnumConstants()).map(each -> each.id()).toList();
    }
}
