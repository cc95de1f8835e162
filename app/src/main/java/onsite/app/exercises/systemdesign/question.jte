@import onsite.app.exercises.systemdesign.DesignRoomView
@param onsite.systemdesign.routes.OpenQuestion question
@param String address
<form method="post" action="${address}/settle" class="open-question" data-parts="${DesignRoomView.PARTS}">
  <input type="hidden" name="id" value="${question.id()}">
  @if(question.choices().isEmpty())
  <label for="${question.id()}">${question.ask()}</label>
  <div class="row">
    <input type="text" id="${question.id()}" name="value" required pattern=".*[0-9].*" title="A number" inputmode="decimal" autocomplete="off">
    <button class="small">Answer</button>
  </div>
  @else
  <p>${question.ask()}</p>
  <div class="row">
    @for(var choice : question.choices().entrySet())
    <button class="small" name="value" value="${choice.getKey()}">${choice.getValue()}</button>
    @endfor
  </div>
  @endif
</form>
