@param String address
@param onsite.debrief.Moment moment
@param String label
<form method="post" action="${address}/retry" data-once>
  <input type="hidden" name="item" value="${moment.item()}">
  <input type="hidden" name="before" value="${moment.at().toEpochMilli()}">
  <button class="link">${onsite.app.platform.html.Icons.of("undo-2")}${label}</button>
</form>
