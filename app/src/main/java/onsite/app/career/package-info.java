/// The candidate's applications, and the day of an interview.
///
/// In: what the candidate enters, and how hiring usually works. Out: the board, one application,
/// its emails, the interview day, and a calendar. [ApplicationTable] reads many applications from a
/// job tracker or a spreadsheet, and names each line that it can't read: [Sheet] finds the cells,
/// [Column] and [Status] know the trackers' words, and [TableDates] reads the dates.
/// `onsite.career.application` writes the emails, and decides when to follow up. `tabs.jte` links
/// all pages of Job search.
@NullMarked
package onsite.app.career;

import org.jspecify.annotations.NullMarked;
