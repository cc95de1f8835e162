@import onsite.app.career.applications.ImportColumn
@import onsite.app.career.applications.ApplicationStatus
@import onsite.exercise.text.HumanFormat
@param onsite.app.career.applications.ApplicationImportPages.View view
@param onsite.app.career.applications.ApplicationImport table
!{int shown = 50;}
@if(view.isOutdated())<p class="notice warn" role="status">Nothing was added yet, because you changed something. Check this preview first.</p>@endif
@if(table.refusal().isPresent())<p class="complaint" role="alert">${table.refusal().get()}</p>@endif
@if(!table.columns().isEmpty())
<h2>Columns</h2>
<div class="fields">
  @if(table.isHeaderUnsure())
  <div class="field">
    <label for="header">The first line is</label>
    <select id="header" name="header">
      <option value="yes">A header</option>
      <option value="no" selected="${!table.hasHeader()}">An application</option>
    </select>
  </div>
  @endif
  !{var columns = table.columns();}
  @for(int i = 0; i < columns.size(); i++)
  !{var column = columns.get(i);}
  <div class="field">
    <label for="column-${i}">${column.name()}</label>
    <select id="column-${i}" name="column:${column.name()}">
      @for(var each : ImportColumn.values())
      <option value="${each.id()}" selected="${each == column.column()}">${each.label()}</option>
      @endfor
    </select>
    <p class="hint-line">${column.example()}</p>
  </div>
  @endfor
  @if(table.ambiguousDate().isPresent())
  <div class="field">
    <label for="order">${table.ambiguousDate().get()} starts with</label>
    <select id="order" name="order" aria-invalid="${table.order().isEmpty() ? "true" : null}">
      <option value="">Choose…</option>
      <option value="mdy" selected="${table.order().equals("mdy")}">The month</option>
      <option value="dmy" selected="${table.order().equals("dmy")}">The day</option>
    </select>
  </div>
  @endif
</div>
@endif
@if(!table.statuses().isEmpty())
<h2>Statuses</h2>
<div class="fields">
  !{var statuses = table.statuses();}
  @for(int i = 0; i < Math.min(statuses.size(), shown); i++)
  !{var status = statuses.get(i);}
  <div class="field">
    <label for="status-${i}">${status.text()}</label>
    <select id="status-${i}" name="status:${status.text()}" aria-invalid="${status.id().isEmpty() ? "true" : null}">
      @if(status.id().isEmpty())<option value="">Choose…</option>@endif
      @for(var each : ApplicationStatus.ALL)<option value="${each.id()}" selected="${each.id().equals(status.id())}">${each.label()}</option>@endfor
      <option value="skip" selected="${status.id().equals("skip")}">Leave out</option>
    </select>
    <p class="hint-line">${HumanFormat.count(status.lines(), "line", "lines")}</p>
  </div>
  @endfor
</div>
@if(statuses.size() > shown)<p class="hint-line">These are the first ${shown} of ${statuses.size()} statuses. Is the right column set to Status?</p>@endif
@endif
@if(!table.problems().isEmpty())
<div class="notice bad" role="alert">
  <p><b>Onsite won't add these lines unless you fix them.</b></p>
  <ul class="plain-list">@for(var problem : table.problems())<li>${problem}</li>@endfor</ul>
</div>
@endif
@if(!table.listed().isEmpty())
<h2 id="listed">What you'll add</h2>
<div class="table-frame" tabindex="0" role="region" aria-labelledby="listed"><table class="dense">
  <thead><tr><th scope="col">Company</th><th scope="col">Role</th><th scope="col">Status</th><th scope="col">Date</th><th scope="col">Interview or deadline</th></tr></thead>
  <tbody>@for(var each : table.listed().stream().limit(shown).toList())
    !{var it = each.application();}
    <tr>
      <td>${it.company()}</td>
      <td>${it.role()}</td>
      <td>${new ApplicationStatus(it.stage(), it.outcome()).label()}</td>
      <td>${each.on().toString()}</td>
      <td>${it.next().map(next -> next.date() + next.time().map(time -> " " + time).orElse("")).orElse("")}</td>
    </tr>
  @endfor</tbody>
</table></div>
@if(table.listed().size() > shown)<p class="hint-line">And ${table.listed().size() - shown} more.</p>@endif
@endif
@if(!table.remarks().isEmpty())<ul class="plain-list hint-line">@for(var remark : table.remarks())<li>${remark}</li>@endfor</ul>@endif
@if(!table.listed().isEmpty())<div class="row"><button name="add" value="${view.fingerprint()}" formaction="/applications/import" class="primary big">Add ${table.count()}</button></div>@endif
