/// Short exercises on caching patterns, checked against the running cache.
///
/// In: a [CachePattern] and a candidate's Lua program, which plays the application. Out: a [PatternResult].
/// [PatternCheck] runs the [Scenario]s of [ReadScenarios], [WriteScenarios] and [CoordinationScenarios] on a
/// [ScenarioRunner], which controls the interleaving, crashes and time.
///
/// To add an exercise, add a section to `patterns.md`, its scenarios to [Scenario#of], and other solutions to
/// `other-solutions.lua` in the tests.
@NullMarked
package onsite.systems.distributedcache.patterns;

import org.jspecify.annotations.NullMarked;
