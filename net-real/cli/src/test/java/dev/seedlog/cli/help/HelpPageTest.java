package dev.seedlog.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

class HelpPageTest {

    @Test
    void wrapsOnceAndOnlyAtBlanks() {
        assertEquals("""
                Usage: demo --id ID [OPTIONS] FILE...

                Shows a page.

                A paragraph that is so long that its line would end within the name
                controller.quorum.voters.
                  an example that is longer than a line, and must stay as it is to be copied: %k %v

                Arguments:
                  FILE  The files.

                Options:
                      --id ID  A description that needs a second line, because it is longer than
                               the first.
                  -l, --an-option-with-a-long-name
                               Below.
                  -h, --help   Help.

                Exit status: 0 success, 1 a violation, 2 usage or a wrong configuration file,
                3 no progress.
                """, HelpPage.of(new CommandLine(new Demo()).getCommandSpec()));
    }

    @Command(name = "demo",
            description = {"Shows a page.", "",
                "A paragraph that is so long that its line would end within the name controller.quorum.voters.",
                "  an example that is longer than a line, and must stay as it is to be copied: %%k %%v"},
            footer = "Exit status: 0 success, 1 a violation, 2 usage or a wrong configuration file, 3 no progress.")
    private static final class Demo {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "Help.")
        boolean help;
        @Option(names = "--id", paramLabel = "ID", required = true,
                description = "A description that needs a second line, because it is longer than the first.")
        String id;
        @Option(names = {"-l", "--an-option-with-a-long-name"}, description = "Below.")
        boolean isLong;
        @Option(names = "--hidden", hidden = true)
        boolean isHidden;
        @Parameters(paramLabel = "FILE", arity = "1..*", description = "The files.")
        List<String> files;
    }
}
