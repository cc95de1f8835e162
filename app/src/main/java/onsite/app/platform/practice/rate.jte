@param onsite.app.platform.practice.SelfRatingView rate
<form method="post" action="${rate.address()}/done" aria-labelledby="done">
  <input type="hidden" name="times" value="${rate.times()}">
  <button hidden disabled><%-- Enter in the field must not choose a rating. --%></button>
  <div class="list-head">
    <h2 id="done">How did it go?</h2>
    <label class="hint-line">
      Minutes spent (required)
      <input type="text" inputmode="numeric" name="minutes" required size="3" pattern="[1-9][0-9]?|[1-5][0-9][0-9]|600"
          title="A whole number from 1 to 600" autocomplete="off">
    </label>
  </div>
  <div class="grades">
    @for(var grade : rate.grades())
    <button name="rating" value="${grade.number()}"><b>${grade.label()}</b><small>back in ${grade.interval()}</small></button>
    @endfor
  </div>
</form>
