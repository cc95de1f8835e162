/// Formatting for error messages: quotes offending values at a readable length, and suggests the closest match for a
/// typo.
@NullMarked
package onsite.catalog.text;

import org.jspecify.annotations.NullMarked;
