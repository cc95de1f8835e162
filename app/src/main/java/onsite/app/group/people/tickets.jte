@param java.util.List<onsite.app.group.people.AuthTokenListItem> rows
@param String path
<ul class="tasks">
  @for(var row : rows)
  <li>
    <div>
      <span class="name">${row.note()}</span>
      <span class="time">${row.role().equals("member") ? "" : row.role() + ", "}until ${row.until()}</span>
      <form method="post" action="${path}/${row.n()}/withdraw">
        <button class="small">Withdraw<span class="unseen"> ${row.note()}</span></button>
      </form>
    </div>
  </li>
  @endfor
</ul>
