@import onsite.app.platform.web.Icons
@import onsite.sql.SqlExercise
@param SqlExercise view
!{var kind = view.settings().kind(); var tables = view.schema().tables();}
<form class="stack" id="input-form">
  <label for="input">Run any SQL on ${kind == SqlExercise.Kind.SPEED ? "the large database, with your indexes" : kind == SqlExercise.Kind.SCHEMA ? "the tables that your code creates" : "the example"}.@if(kind != SqlExercise.Kind.SCHEMA) Your ${kind == SqlExercise.Kind.RACE ? "transaction" : "query"} runs afterward.@endif</label>
  <textarea class="code" id="input" rows="7" spellcheck="false" autocomplete="off" autocapitalize="off" aria-describedby="input-trouble">${kind == SqlExercise.Kind.SCHEMA ? view.file("example.sql") : (kind == SqlExercise.Kind.SPEED ? "EXPLAIN ANALYZE " : "") + "SELECT * FROM " + tables.getLast().name() + ";"}</textarea>
  <p class="complaint" id="input-trouble" role="alert" hidden></p>
  <div class="row"><button data-starts>${Icons.of("play")}Run these statements</button></div>
  @for(var parameter : view.example().database().parameters().entrySet().stream().limit(1).toList())
  <p class="hint-line">To change a parameter, write <code>\set ${parameter.getKey()} ${parameter.getValue().sql()}</code> on a line of its own.</p>
  @endfor
</form>
