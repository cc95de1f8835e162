@param java.util.List<onsite.app.interview.mock.MockHomeView.Choice> choices
@for(var choice : choices)
<li>
  <button class="link" name="type" value="${choice.kind().id()}">${choice.kind().label()}</button>
  <span>${choice.length()}</span>
</li>
@endfor
