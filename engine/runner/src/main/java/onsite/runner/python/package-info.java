/// Python: its interpreter and its starter code. [PythonLanguage] is the way in.
///
/// `harness.py` decides which names a solution may use, and adds the usual imports. Its function `imported` decides
/// which other libraries a solution can import.
@NullMarked
package onsite.runner.python;

import org.jspecify.annotations.NullMarked;
