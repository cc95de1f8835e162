@import onsite.app.platform.html.Icons
@import onsite.sql.SqlExercise
@param SqlExercise view
!{var kind = view.settings().kind(); var tables = view.schema().tables();}
<form class="stack" id="input-form">
  <label for="input">
    @if(kind == SqlExercise.Kind.SPEED)
    Run any SQL on the large database, with your indexes.
    @elseif(kind == SqlExercise.Kind.SCHEMA)
    Run any SQL on the tables that your code creates.
    @else
    Run any SQL on the example.
    @endif
    @if(kind != SqlExercise.Kind.SCHEMA)
    Your ${kind == SqlExercise.Kind.RACE ? "transaction" : "query"} runs afterward.
    @endif
  </label>
  !{var explain = kind == SqlExercise.Kind.SPEED ? "EXPLAIN ANALYZE " : "";}
  !{var starter = kind == SqlExercise.Kind.SCHEMA
      ? view.file("example.sql")
      : explain + "SELECT * FROM " + tables.getLast().name() + ";";}
  <textarea class="code" id="input" rows="7" spellcheck="false" autocomplete="off" autocapitalize="off"
      aria-describedby="input-trouble">${starter}</textarea>
  <p class="complaint" id="input-trouble" role="alert" hidden></p>
  <div class="row"><button data-starts>${Icons.of("play")}Run these statements</button></div>
  @for(var parameter : view.example().database().parameters().entrySet().stream().limit(1).toList())
  <p class="hint-line">To change a parameter, write <code>\set ${parameter.getKey()} ${parameter.getValue().sql()}</code> on a line of its own.</p>
  @endfor
</form>
