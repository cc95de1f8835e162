/// Job application tracking, and the interview day page.
///
/// In: the candidate's entries, and data on the typical hiring process. Out: the board, a page per application, its
/// emails, the interview day, and a calendar. [ApplicationImport] imports applications from a job tracker or a
/// spreadsheet, and reports each line that it can't parse: [ImportedSpreadsheet] splits the cells, [ImportColumn] and
/// [ApplicationStatus] recognize the trackers' terms, and [onsite.app.platform.text.ImportDateParser] parses the dates.
/// `onsite.career.application` writes the emails, and decides when to follow up. `tabs.jte` links all pages of Job
/// search.
///
/// An application's page is also that of its interviews. [InterviewViews] builds those parts, and [InterviewRoutes]
/// takes their forms.
@NullMarked
package onsite.app.career.applications;

import org.jspecify.annotations.NullMarked;
