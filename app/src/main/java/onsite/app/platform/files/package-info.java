/// Turns PDF, DOCX and XLSX files into the text that the features already read. Start at [Documents] and
/// [Spreadsheets].
///
/// The libraries run in a [ConverterProcess], with limits on memory and time, so the server never loads them. They get
/// only the file's bytes. No link is followed, and no formula, macro or script is run. A file that's damaged, encrypted
/// or past a limit gets a `BadInputException`.
@NullMarked
package onsite.app.platform.files;

import org.jspecify.annotations.NullMarked;
