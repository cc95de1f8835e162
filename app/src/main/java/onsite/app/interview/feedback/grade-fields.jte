@import onsite.exercise.interview.Grade
@param String candidate = "them"
<fieldset class="grade">
  <legend>Would you hire ${candidate} for this role?</legend>
  @for(var grade : Grade.values())
    <label><input type="radio" name="grade" value="${grade.id()}" required><span>${grade.label()}</span></label>
  @endfor
</fieldset>
<div class="stack">
  <label for="remark">What went well, and what should they do differently?</label>
  <textarea id="remark" name="remark" rows="5" maxlength="10000"></textarea>
</div>
