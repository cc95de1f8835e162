<%-- A button that moves the interview on. --%>
@param String action
@param String label
@param String step = null
@param String waiting = null
@param boolean primary = false
<form method="post" action="${action}" data-wait="${waiting}">
  <input type="hidden" name="review" value="yes">
  @if(step != null)<input type="hidden" name="step" value="${step}">@endif
  <button class="${primary ? "primary" : null}">${label}</button>
</form>
