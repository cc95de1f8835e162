package onsite.app.platform.store.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import onsite.app.group.people.AuthToken;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Role;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RestoreCheckTest {
    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    @Test
    void aCopyOfTheDatabaseKeepsItsMembersButNoSignInOrConsent() {
        String url = Databases.newPostgreSql();
        String name = url.replaceAll(".*/|\\?.*", "");
        String cookie;
        try (Store store = Store.open(url)) {
            PersonId ada = new MemberStore(store).add("Ada", Role.MEMBER, NOW).person();
            cookie = new AuthTokenStore(store).issue(AuthToken.Kind.BROWSER, ada, "", NOW);
            store.update("insert into consents (person, shares, at) values (?, 1, 0)", ada.n());
        }
        Jdbi.create(url.replace("/" + name, "/postgres"))
                .useHandle(handle -> handle.execute("create database " + name + "_copy template " + name));

        try (Store same = Store.open(url);
                Store copy = Store.open(url.replace("/" + name, "/" + name + "_copy"))) {
            assertThat(new MemberStore(same).holding(AuthToken.Kind.BROWSER, cookie, NOW))
                    .isPresent();
            assertThat(new MemberStore(copy).holding(AuthToken.Kind.BROWSER, cookie, NOW))
                    .isEmpty();
            assertThat(new MemberStore(copy).all()).hasSize(1);
            assertThat(new MemberStore(copy).add("Ben", Role.MEMBER, NOW).person())
                    .isNotEqualTo(
                            new MemberStore(same).add("Ana", Role.MEMBER, NOW).person());
            assertThat(copy.number("select count(*) from consents")).isZero();
        }
    }
}
