@param java.util.List<onsite.app.group.people.AuthTokenListItem> rows
@param String path
<ul class="tasks">
  @for(var row : rows)
  <li>
    <div>
      <span class="name">${row.note()}</span>
      <span class="time">${row.role().equals("member") ? "" : row.role() + ", "}until ${row.until()}</span>
      <form class="row" method="post" action="${path}/${row.n()}/withdraw">
        @template.group.people.renew(row = row, action = path + "/renew")
        <button class="small">Withdraw<span class="unseen"> ${row.note()}</span></button>
      </form>
    </div>
  </li>
  @endfor
</ul>
