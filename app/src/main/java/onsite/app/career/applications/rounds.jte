@import onsite.app.career.applications.RoundsForm
@import onsite.exercise.interview.RoundType
@param String address
@param RoundsForm form
@param boolean isOwn
<details class="more" open="${form.hasComplaints()}">
  <summary>Change the rounds</summary>
  <form method="post" action="${address}/rounds" id="rounds-${form.phase().id()}" novalidate>
    <input type="hidden" name="phase" value="${form.phase().id()}">
    @for(String row : form.rows())
    <div class="fields own-round" role="group" aria-label="Round ${form.rows().indexOf(row) + 1}">
      <input type="hidden" name="name${row}" value="${form.value("name" + row)}">
      @template.platform.html.select(form = form, name = "type" + row, label = "Round " + (form.rows().indexOf(row) + 1), options = @`
        <option value="">None</option>
        @for(var type : RoundType.values())
        <option value="${type.id()}" selected="${type.id().equals(form.value("type" + row))}">${type.label()}</option>
        @endfor`)
      @template.platform.html.field(form = form, name = "minutes" + row, label = "Minutes", length = 20)
      @template.platform.html.select(form = form, name = "problems" + row, label = "Problems", options = @`
        @for(int count = 1; count <= RoundsForm.PROBLEMS_MAX; count++)
        <option selected="${String.valueOf(count).equals(form.value("problems" + row))}">${count}</option>
        @endfor`)
    </div>
    @endfor
    <p class="row">
      <button>Save rounds</button>
      @if(isOwn)<button class="link" name="reset" value="yes">Use the usual rounds</button>@endif
    </p>
  </form>
</details>
