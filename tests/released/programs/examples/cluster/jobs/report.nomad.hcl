job "report" {
  type = "batch"

  group "report" {
    task "print" {
      driver = "exec"

      config {
        command = "/bin/date"
      }
    }
  }
}
