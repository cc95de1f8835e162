package onsite.app.group.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DisplayNamesTest {
    private static List<Member> members(String... names) {
        return Stream.of(names)
                .map(name -> new Member(new PersonId(2), "", name, Role.MEMBER, Optional.empty(), Instant.EPOCH))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "Ada Lee, ADA  LEE",
        "Ada Lee, AdaLee.",
        "Ada Lee, \u0410d\u0430 L\u0435\u0435",
        "Ada, A\u200bd\u00ada\u2060",
        "Ada, Ada\u3164",
        "Ada, Ada\u2800\ufe0f\u034f",
        "Ada, Ada\udb40\udc20",
        "Ada, Ａｄａ",
        "Ada, \ud835\udc00da",
        "Ada, ᴀᴅᴀ",
        "José, Jose\u0301",
        "José, Jose",
        "Ian Smith, lan SMITH",
        "Bill, BiI1",
        "Tom, T0rn",
        "Cora, \u03f9ora",
        "EMMA, \u0415\u041c\u041c\u0410",
        "Strauß, STRAUSS",
        "Νίκος, ΝΙΚΟΣ",
        "Анна, АННА"
    })
    void lookAlikesAreTaken(String taken, String wanted) {
        assertThat(DisplayNames.objection(wanted, members(taken)).orElse("")).contains("Another member");
    }

    @ParameterizedTest
    @CsvSource({
        "Ian, Lan",
        "Ada, Ada L.",
        "Student 1, Student 11",
        "李明, 李敏",
        "राम, रमा",
        "Анна, Алла",
        "Kai, Kaʻimi",
        "Li, 李Li"
    })
    void differentNamesAreFree(String taken, String wanted) {
        assertThat(DisplayNames.objection(wanted, members(taken))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u200b", "\u3164", "...", "T\u2c9fm"})
    void invisibleNamesAndMixedAlphabetsAreRefused(String name) {
        assertThat(DisplayNames.objection(name, List.of())).isPresent();
        assertThat(DisplayNames.available(name, List.of())).isEqualTo("New member");
    }

    @Test
    void aProvidersNameIsNumberedIfItIsTaken() {
        assertThat(DisplayNames.available("Ines", members("ines", "Ines 2"))).isEqualTo("Ines (3)");
    }
}
