/// The job search: applications, stories, offers and negotiation.
@NullMarked
package onsite.app.career;

import org.jspecify.annotations.NullMarked;
