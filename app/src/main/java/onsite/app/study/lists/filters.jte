@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.problemlists.FilteredProblemList list
!{var query = list.query();}
<details class="more filter" open="${list.isNarrowed()}">
  <summary>Filter</summary>
  <form class="filters" action="/problems" id="choices">
    @for(var filter : list.filters())
    <label>${HumanFormat.capitalize(filter.name())}
      <select name="${filter.name()}">
        <option value="">Any ${filter.name()}</option>
        @for(var choice : filter.choices())
        <option value="${choice.value()}" selected="${choice.value().equals(filter.chosen())}">${choice.label()}</option>
        @endfor
      </select>
    </label>
    @endfor
    <input type="hidden" name="roadmap" value="${query.roadmap().orElse("")}">
    <input type="hidden" name="category" value="${query.category().map(category -> category.id()).orElse("")}">
    <noscript><button>Filter</button></noscript>
  </form>
</details>
