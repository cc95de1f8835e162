@param java.util.List<onsite.app.exercises.incident.OperatorActionMenu> menus
@param String action
<form class="act" method="post" action="${action}" data-stays>
  <select id="verb" aria-label="Action">@for(var menu : menus)<option value="${menu.id()}">${menu.label()}</option>@endfor</select>
  @for(var menu : menus)
  <select id="target-${menu.id()}" name="words" aria-label="Target" data-verb="${menu.id()}" data-fresh hidden="${menu != menus.getFirst()}" disabled="${menu != menus.getFirst()}">
    @for(var item : menu.items())
    <option value="${item.words()}" data-asks="${item.asks()}" data-would="${item.would()}">${item.label()}</option>
    @endfor
  </select>
  @endfor
  <input type="text" id="amount" name="amount" aria-label="Value" maxlength="2000" autocomplete="off" required data-once hidden disabled>
  <button class="primary" aria-describedby="would">Do it</button>
  <p class="hint-line" id="would"></p>
</form>
