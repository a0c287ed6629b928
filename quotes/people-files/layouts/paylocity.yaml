# A report of employees, with a row for each.
name: Paylocity
for: census
recognizedBy:
  - Preferred/First Name
  - Employee Status Description
  - Employment Type Description
  - Job Title (PIT)
  - Pay Frequency Code
  - Pay Type Code
  - Per Check Salary
  - Current Home State
columns:
  Employee Id: ID
  Preferred/First Name: first name
  Last Name: last name
  Birth Date: date of birth
  Employee Status Description: status
  Employee Status Code: status
  Employment Type Description: status
  Hire Date: hire date
  Rehire Date: hire date
  Termination Date: end date
  Annual Salary: yearly income
  Per Check Salary: income or pay
  # Salaried employees have one, too.
  Base Rate: hourly rate
  Pay Type Code: pay unit
  Pay Frequency Code: pay frequency
  Zip: ZIP code
  Current Home State: state
values:
  Pay Frequency Code: { W: Weekly, B: Biweekly, S: Semimonthly, M: Monthly, Q: Quarterly, A: Yearly }
unused:
  - Company Code
  - Current Home Country
