/// Local speech-to-text, and semantic matching of candidates' questions.
@NullMarked
package onsite.localmodels;

import org.jspecify.annotations.NullMarked;
