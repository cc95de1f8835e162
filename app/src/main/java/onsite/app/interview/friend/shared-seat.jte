<%-- What shared-round.js needs to know. --%>
@param onsite.app.interview.friend.SharedRoundView.Seat seat
@param String language = ""
<div hidden id="seat" data-follows data-address="${seat.address()}" data-side="${seat.side()}"
    data-other="${seat.other()}" data-phase="${seat.phase()}" data-stamp="${seat.stamp()}"
    data-language="${language}"></div>
