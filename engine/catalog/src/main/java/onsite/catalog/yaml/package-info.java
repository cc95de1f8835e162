/// Binds YAML files to records, and reports every error with its line and fix. Jackson would stop at the first error.
///
/// To add a format, write a record and read it with [onsite.catalog.yaml.YamlBinder]:
///
/// ```
/// record Drill(Slug slug, String name, int minutes, Optional<String> hint, List<Step> steps) {}
///
/// new YamlBinder(mistakes)
///         .range("minutes", 5, 120)
///         .check(Drill.class, (drill, at) -> …) // what types can't express
///         .read(text, Drill.class);
/// ```
///
/// - Each component is a key. It's required unless it's an `Optional` or has a [default
///   value][onsite.catalog.yaml.YamlBinder#defaultValue].
/// - A component can be a string, `int`, `boolean`, an enum, a `Slug`, an [onsite.exercise.interview.IntRange], another
///   record, or a `List`, a `Set` or a `Map` by enum or by string of these. Add other types with
///   [onsite.catalog.yaml.YamlBinder#parser], or use [onsite.catalog.yaml.YamlValue] for a key that has several forms.
/// - Lists can't be empty, and their records must have distinct `id`s and `slug`s.
/// - Files that people write for themselves, such as offers, are [less strict][onsite.catalog.yaml.YamlBinder#lenient].
/// - If a record's constructor throws an `IllegalArgumentException`, its message is reported.
///
/// Files can't use tags, aliases of lists and mappings, several documents, or deep nesting.
@NullMarked
package onsite.catalog.yaml;

import org.jspecify.annotations.NullMarked;
