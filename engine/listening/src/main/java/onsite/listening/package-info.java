/// Local speech-to-text, and semantic matching of candidates' questions.
@NullMarked
package onsite.listening;

import org.jspecify.annotations.NullMarked;
