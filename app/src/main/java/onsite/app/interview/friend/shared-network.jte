<%-- Opens a round to the local network, and says what that means. --%>
@param onsite.app.interview.friend.SharedRoundView.Seat seat
@param onsite.app.interview.friend.SharedRoundView.Access access
@param String size = ""
@if(access.networks().isEmpty())
<p class="notice">This computer isn't on a local network right now. Join one, and reload this page.</p>
@else
<form method="post" action="${seat.address()}/network" class="inviting">
  <p class="notice warn">
    The connection isn't encrypted. Others on the network could read what you both type, take your friend's place,
    and run code in Onsite's sandbox on this computer. Do this at home, not in a café.
  </p>
  @if(access.networks().size() == 1)
  <input type="hidden" name="address" value="${access.networks().getFirst().address()}">
  @else
  <label>Network <select name="address">@for(var each : access.networks())<option value="${each.address()}">${each.address()} (${each.name()})</option>@endfor</select></label>
  @endif
  <button class="${size}">Open this round to the network</button>
</form>
@endif
