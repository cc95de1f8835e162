/// The job search around the interviews: stories, applications, offers and negotiation.
///
/// Pure functions over records. Nothing here reads files, clocks or databases; dates and seeds are passed in.
@NullMarked
package onsite.career;

import org.jspecify.annotations.NullMarked;
