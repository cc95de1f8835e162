package onsite.app.platform.store;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A fast test that takes one of the [Databases]. `./check` runs it on SQLite, and `./check slow`
/// on PostgreSQL.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("both-databases")
@ParameterizedTest
@MethodSource("onsite.app.platform.store.Databases#chosen")
public @interface OnBothDatabases {}
