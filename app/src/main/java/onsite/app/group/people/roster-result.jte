@import onsite.exercise.text.HumanFormat
@param onsite.app.group.people.RosterResult result
@param String page
@param String renew
@if(!result.summary().isEmpty())<p class="notice" role="status">${result.summary()}</p>@endif
@if(!result.links().isEmpty())
@template.group.people.secret(
    page = page,
    title = result.links().size() == 1 ? "Send this link" : "Send each person their link",
    text = String.join("\n", result.links()),
    hint = "A link works once, for 14 days. Onsite can't show it again.")
@endif
@if(!result.invited().isEmpty())
<form method="post" action="${renew}" aria-labelledby="invited-before">
  <div class="list-head"><h2 id="invited-before">${HumanFormat.count(result.invited().size(), "person was", "people were")} already invited</h2></div>
  <p class="hint-line">If somebody has lost their link, give them a new one. That ends the old one.</p>
  <ul class="tasks">
    @for(var row : result.invited())
    <li>
      <div>
        <span class="name">${row.note()}</span>
        <span class="time">${row.role().equals("member") ? "" : row.role() + ", "}until ${row.until()}</span>
        @template.group.people.renew(row = row, action = renew)
      </div>
    </li>
    @endfor
  </ul>
</form>
@endif
