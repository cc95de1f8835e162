@import onsite.app.platform.html.Markdown
@param onsite.sql.SqlExercise view
<div class="prose">${Markdown.render(view.statement())}</div>
@if(!view.schema().tables().isEmpty())
<section aria-labelledby="tables-title">
  <h2 id="tables-title">Tables</h2>
  <div class="exhibits">
    @for(var table : view.schema().tables())
    <figure class="whole" role="group" aria-label="Columns of ${table.name()}" tabindex="0" data-table="${table.name()}" data-columns="${String.join(" ", table.names())}">
      <figcaption>${table.name()}</figcaption>
      <table class="rows-table columns">
        @for(var column : table.columns())
        <tr>
          <th scope="row">${column.name()}</th>
          <td>${column.type()}</td>
          <td>${column.constraints()}@if(!column.comment().isEmpty()) <span class="remark">${column.comment()}</span>@endif</td>
        </tr>
        @endfor
        @for(var constraint : table.constraints())<tr><td colspan="3">${constraint}</td></tr>@endfor
      </table>
    </figure>
    @endfor
  </div>
  <p class="hint-line">This is PostgreSQL, with MySQL's everyday functions added. All IDs are positive.</p>
</section>
@endif
<section aria-labelledby="example-title">
  <h2 id="example-title">Example</h2>
  @template.exercises.sql.exhibits(exhibits = view.shownExample())
</section>
